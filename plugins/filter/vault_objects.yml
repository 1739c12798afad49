---
DOCUMENTATION:
  name: vault_objects
  short_description: Turn Vault's declarations into API objects
  version_added: 1.0.0
  author: [Holdfast founders (@holdfast)]
  description:
    - Builds the option O(holdfast.platform.vault_state#module:objects), with passwords apart from the other fields.
  options:
    _input:
      description: The variables that P(holdfast.platform.vault_problems#filter) has checked.
      type: dict
      required: true
    accounts:
      description: The AppRoles, from P(holdfast.platform.accounts#lookup).
      type: list
      elements: dict
      required: true
    postgresql:
      description: The C(addresses) of the site's PostgreSQL with their ports, its C(ca), and Vault's C(user) and C(password).
      type: dict
      required: true
  extends_documentation_fragment:
    - holdfast.platform.internal

EXAMPLES: |
  - name: Count the objects
    ansible.builtin.debug:
      msg: "{{ declared | holdfast.platform.vault_objects(accounts=[], postgresql={}) | length }}"

RETURN:
  _value:
    description: The objects.
    type: list
    elements: dict
