---
DOCUMENTATION:
  name: listed
  short_description: Convert a comma-separated string to a list
  version_added: 0.2.0
  author: [Holdfast founders (@holdfast)]
  description:
    - Returns a list unchanged, and splits a string at commas. Without it, Jinja treats a string as a list of characters.
  options:
    _input:
      description: A list or a string.
      type: raw
      required: true

EXAMPLES: |
  - name: Show the servers of an inventory that sets `servers=10.0.0.1,10.0.0.2`
    ansible.builtin.debug:
      msg: "{{ servers | holdfast.platform.listed | join(' ') }}"

RETURN:
  _value:
    description: The list.
    type: list
    elements: raw
