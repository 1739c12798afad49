---
DOCUMENTATION:
  name: typed
  short_description: Convert a size, duration, count or retention map of a role
  version_added: 0.2.0
  author: [Holdfast founders (@holdfast)]
  description:
    - Converts a variable to the type that C(types) in the role's descriptor declares for it, and checks its range.
    - A partial map is merged with the variable's default, and an unknown key is an error.
    - The site plugin makes the same checks when it reads the inventory. This filter also covers values that are only
      known at run time, such as templates and vaulted values.
  positional: variable
  options:
    _input:
      description: The value.
      type: raw
      required: true
    variable:
      description: The name of the variable.
      type: str
      required: true

EXAMPLES: |
  - name: Show the retention of all periods
    ansible.builtin.debug:
      msg: "{{ {'daily': 30} | holdfast.platform.typed('etcd_backup_keep') }}"

RETURN:
  _value:
    description: The converted value.
    type: raw
