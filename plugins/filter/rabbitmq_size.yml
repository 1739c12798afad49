---
DOCUMENTATION:
  name: rabbitmq_size
  short_description: Convert a size in RabbitMQ notation to bytes
  version_added: 0.2.0
  author: [Holdfast founders (@holdfast)]
  description:
    - RabbitMQ reads C(2GB) as decimal and C(2GiB) as binary, and accepts neither fractions nor spaces.
  options:
    _input:
      description: The size.
      type: raw
      required: true
  extends_documentation_fragment:
    - holdfast.platform.internal

EXAMPLES: |
  - name: Show 2000000000
    ansible.builtin.debug:
      msg: "{{ '2GB' | holdfast.platform.rabbitmq_size }}"

RETURN:
  _value:
    description: The size in bytes, or none if RabbitMQ cannot parse it.
    type: int
