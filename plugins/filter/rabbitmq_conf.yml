---
DOCUMENTATION:
  name: rabbitmq_conf
  short_description: Render settings as rabbitmq.conf lines
  version_added: 0.2.0
  author: [Holdfast founders (@holdfast)]
  description:
    - Renders one line for each setting, and quotes values that contain C(#).
    - Fails if the format cannot represent a name or value. Errors omit the value, because it may be a secret.
  options:
    _input:
      description: The settings by name.
      type: dict
      required: true
  extends_documentation_fragment:
    - holdfast.platform.internal

EXAMPLES: |
  - name: Show a line of rabbitmq.conf
    ansible.builtin.debug:
      msg: "{{ {'channel_max': 1000} | holdfast.platform.rabbitmq_conf }}"

RETURN:
  _value:
    description: The lines, without a trailing newline.
    type: str
