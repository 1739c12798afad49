---
DOCUMENTATION:
  name: ssh_public_key
  short_description: Derive the public key from an SSH private key
  version_added: 0.2.0
  author: [Holdfast founders (@holdfast)]
  description:
    - Derives the public key from a secret of kind V(ssh_key). Runs on the controller.
  options:
    _input:
      description: The content of the private key file. The key must not have a passphrase.
      type: str
      required: true
  extends_documentation_fragment:
    - holdfast.platform.internal

EXAMPLES: |
  - name: Show the public host key of the backup stores
    ansible.builtin.debug:
      msg: "{{ lookup('holdfast.platform.secret', 'backup_store/host_key') | holdfast.platform.ssh_public_key }}"

RETURN:
  _value:
    description: The public key in OpenSSH format, without a comment.
    type: str
    sample: ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAA
