---
DOCUMENTATION:
  name: keycloak_objects
  short_description: Turn Keycloak's realms into API objects
  version_added: 1.0.0
  author: [Holdfast founders (@holdfast)]
  description:
    - Builds the option O(holdfast.platform.keycloak_state#module:objects), with secrets apart from the other fields.
  options:
    _input:
      description: The value of C(keycloak_realms), which P(holdfast.platform.keycloak_problems#filter) has checked.
      type: dict
      required: true
    files:
      description: The realms' export files, from P(holdfast.platform.documents#lookup).
      type: list
      elements: dict
      required: true
    accounts:
      description: The values of the secrets that P(holdfast.platform.keycloak_secrets#filter) lists.
      type: list
      elements: dict
      required: true
  extends_documentation_fragment:
    - holdfast.platform.internal

EXAMPLES: |
  - name: Show the result
    ansible.builtin.debug:
      msg: "{{ keycloak_realms | holdfast.platform.keycloak_objects(files=[], accounts=accounts) | length }}"

RETURN:
  _value:
    description: The objects.
    type: list
    elements: dict
