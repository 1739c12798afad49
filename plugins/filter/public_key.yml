---
DOCUMENTATION:
  name: public_key
  short_description: Derive the public key from a PEM private key
  version_added: 0.2.0
  author: [Holdfast founders (@holdfast)]
  description:
    - Derives the public key of a secret of kind V(ec_key), on the controller.
  options:
    _input:
      description: The private key, not protected by a passphrase.
      type: str
      required: true
  extends_documentation_fragment:
    - holdfast.platform.internal

EXAMPLES: |
  - name: Show the key that verifies service account tokens
    ansible.builtin.debug:
      msg: "{{ lookup('holdfast.platform.secret', 'kubernetes/service_account') | holdfast.platform.public_key }}"

RETURN:
  _value:
    description: The public key, PEM (SubjectPublicKeyInfo).
    type: str
