---
DOCUMENTATION:
  name: by_family
  short_description: Group addresses and networks by address family
  version_added: 0.1.0
  author: [Holdfast founders (@holdfast)]
  description:
    - Groups addresses and networks under C(ip) and C(ip6), the nftables names of the address families.
    - Netmasks and ranges are converted to CIDR notation. An entry that is contained in another one is dropped.
  options:
    _input:
      description: Addresses and networks.
      type: list
      elements: str
      required: true
  extends_documentation_fragment:
    - holdfast.platform.internal

EXAMPLES: |
  - name: Show the sources of a flow by family
    ansible.builtin.debug:
      msg: "{{ ['10.77.1.11', 'fd00::/64'] | holdfast.platform.by_family }}"

RETURN:
  _value:
    description: A list in input order for each of the keys C(ip) and C(ip6). A family without entries is omitted.
    type: dict
