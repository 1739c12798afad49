---
DOCUMENTATION:
  name: spread
  short_description: Order hosts round-robin across zones
  version_added: 0.1.0
  author: [Holdfast founders (@holdfast)]
  description:
    - Takes one host from each zone in turn. The first two hosts are in two zones and the first three in three, if there
      are enough zones. Within a zone, hosts are sorted by address.
  options:
    _input:
      description: Hosts with C(address) and C(zone), as returned by P(holdfast.platform.hosts#lookup).
      type: list
      elements: dict
      required: true
    first:
      description: The zone to start with, such as the local zone. The other zones follow in name order.
      type: str

EXAMPLES: |
  - name: Select two members in different zones, one of them in the local zone
    ansible.builtin.debug:
      msg: "{{ (lookup('holdfast.platform.hosts', 'etcd') | holdfast.platform.spread(zone))[:2] }}"

RETURN:
  _value:
    description: The same hosts, reordered.
    type: list
    elements: dict
