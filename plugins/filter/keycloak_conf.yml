---
DOCUMENTATION:
  name: keycloak_conf
  short_description: Render keycloak.conf
  version_added: 1.0.0
  author: [Holdfast founders (@holdfast)]
  description:
    - Escapes the values, so that Keycloak reads each as it is written. Empty values are left out.
  options:
    _input:
      description: The server options.
      type: dict
      required: true
  extends_documentation_fragment:
    - holdfast.platform.internal

EXAMPLES: |
  - name: Show the result
    ansible.builtin.debug:
      msg: "{{ {'db': 'postgres'} | holdfast.platform.keycloak_conf }}"

RETURN:
  _value:
    description: The file's content.
    type: str
