---
DOCUMENTATION:
  name: keycloak_problems
  short_description: Validate the variables of the keycloak role
  version_added: 1.0.0
  author: [Holdfast founders (@holdfast)]
  description:
    - Checks the names and types of all keys, and the export files.
  options:
    _input:
      description: The variables by name.
      type: dict
      required: true
    files:
      description: The realms' export files, from P(holdfast.platform.documents#lookup).
      type: list
      elements: dict
      default: []
  extends_documentation_fragment:
    - holdfast.platform.internal

EXAMPLES: |
  - name: Show the result
    ansible.builtin.debug:
      msg: "{{ {'keycloak_realms': keycloak_realms} | holdfast.platform.keycloak_problems }}"

RETURN:
  _value:
    description: The errors, one per line, or an empty string.
    type: str
