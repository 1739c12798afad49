---
DOCUMENTATION:
  name: kong_conf
  short_description: Render settings in kong.conf syntax
  version_added: 0.2.0
  author: [Holdfast founders (@holdfast)]
  description:
    - Writes booleans as C(on) and C(off), and joins a multiline value into one line.
    - Joins a list with commas, or with spaces for an injected nginx directive (C(nginx_*)).
    - Parses C(trusted_ips) as addresses, networks and ranges.
  options:
    _input:
      description: The settings by name.
      type: dict
      required: true
  extends_documentation_fragment:
    - holdfast.platform.internal

EXAMPLES: |
  - name: Show two lines of kong.conf
    ansible.builtin.debug:
      msg: "{{ {'real_ip_recursive': true, 'plugins': ['bundled', 'shop']} | holdfast.platform.kong_conf }}"

RETURN:
  _value:
    description: The lines, sorted by name.
    type: str
