---
DOCUMENTATION:
  name: rabbitmq_problem
  short_description: Return the first error in the declared RabbitMQ objects and plugins
  version_added: 0.2.0
  author: [Holdfast founders (@holdfast)]
  description:
    - Runs the checks of M(holdfast.platform.rabbitmq_state) on the controller, before any host is changed.
    - Also rejects the virtual host and user names that the role reserves, and malformed plugin names.
  options:
    _input:
      description: The value of C(rabbitmq_vhosts).
      type: dict
      required: true
    users:
      description: The value of C(rabbitmq_users).
      type: dict
      required: true
    definitions:
      description: Definitions exports, as P(holdfast.platform.documents#lookup) returns them.
      type: list
      elements: dict
      required: true
    plugins:
      description: Plugin names.
      type: list
      elements: str
      required: true
  extends_documentation_fragment:
    - holdfast.platform.internal

EXAMPLES: |
  - name: Show the error
    ansible.builtin.debug:
      msg: "{{ {'shop': {'queue': {}}} | holdfast.platform.rabbitmq_problem(users={}, definitions=[], plugins=[]) }}"

RETURN:
  _value:
    description: The variable or file, the key and the cause. Empty if there is no error.
    type: str
