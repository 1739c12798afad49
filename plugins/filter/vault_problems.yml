---
DOCUMENTATION:
  name: vault_problems
  short_description: Return the errors in Vault's declarations
  version_added: 1.0.0
  author: [Holdfast founders (@holdfast)]
  description:
    - Checks the seal, policies, secrets engines and auth methods before any host is changed.
  options:
    _input:
      description: The variables of the C(vault) role that declare its product, its seal and its objects, by name.
      type: dict
      required: true
    members:
      description: The members, each with its C(name), C(address) and C(fqdn).
      type: list
      elements: dict
      required: true
    backend:
      description: The URL of the site's secrets backend, if that is a server.
      type: str
      default: ""
  extends_documentation_fragment:
    - holdfast.platform.internal

EXAMPLES: |
  - name: Show the errors
    ansible.builtin.debug:
      msg: "{{ declared | holdfast.platform.vault_problems(members=vault_members) }}"

RETURN:
  _value:
    description: One line per error, with the key, the cause and the fix. Empty if there is no error.
    type: str
