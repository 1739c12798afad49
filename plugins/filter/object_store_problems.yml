---
DOCUMENTATION:
  name: object_store_problems
  short_description: Return the errors in the object store's declarations
  version_added: 1.0.0
  author: [Holdfast founders (@holdfast)]
  description:
    - Checks the buckets, policies and users, and the placement of the members, before any host is changed.
  options:
    _input:
      description: The variables C(object_store_buckets), C(object_store_policies) and C(object_store_users), by name.
      type: dict
      required: true
    members:
      description: The members, each with its C(zone).
      type: list
      elements: dict
      required: true
  extends_documentation_fragment:
    - holdfast.platform.internal

EXAMPLES: |
  - name: Show the errors
    ansible.builtin.debug:
      msg: "{{ declared | holdfast.platform.object_store_problems(members=[{'zone': 'a'}]) }}"
    vars:
      declared: {object_store_buckets: {Uploads: {}}, object_store_policies: {}, object_store_users: {}}

RETURN:
  _value:
    description: One line per error, with the key, the cause and the fix. Empty if there is no error.
    type: str
