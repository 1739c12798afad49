---
DOCUMENTATION:
  name: authorized_keys
  short_description: Build the administrators' authorized_keys files for a bundle
  version_added: 0.1.0
  author: [Holdfast founders (@holdfast)]
  description:
    - Returns one file of public keys for each user, in the format of a bundle's
      O(holdfast.platform.bundle#module:files).
  positional: directory
  options:
    _input:
      description: Users by name. Each has C(keys), a list of public keys or a string with one key per line.
      type: dict
      required: true
    directory:
      description: The directory for the files.
      type: str
      required: true
  extends_documentation_fragment:
    - holdfast.platform.internal

EXAMPLES: |
  - name: Apply the configuration
    holdfast.platform.bundle:
      name: base
      files: "{{ base_users | holdfast.platform.authorized_keys('/etc/ssh/authorized_keys') }}"

RETURN:
  _value:
    description: The C({content, mode}) of each user's file, by path.
    type: dict
