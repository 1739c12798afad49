---
DOCUMENTATION:
  name: keycloak_secrets
  short_description: List the secrets that Keycloak's realms need
  version_added: 1.0.0
  author: [Holdfast founders (@holdfast)]
  description:
    - Includes the secrets of Holdfast's own accounts and of the signing keys.
  options:
    _input:
      description: The value of C(keycloak_realms).
      type: dict
      required: true
  extends_documentation_fragment:
    - holdfast.platform.internal

EXAMPLES: |
  - name: Show the result
    ansible.builtin.debug:
      msg: "{{ keycloak_realms | holdfast.platform.keycloak_secrets }}"

RETURN:
  _value:
    description: The users for P(holdfast.platform.accounts#lookup), one per secret.
    type: dict
