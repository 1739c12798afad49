---
DOCUMENTATION:
  name: zone
  short_description: Find the zone that an address belongs to
  version_added: 0.1.0
  author: [Holdfast founders (@holdfast)]
  description:
    - Finds the zone whose network contains an address, such as one reported by a cluster's own tools.
  options:
    _input:
      description: An address.
      type: str
      required: true
    zones:
      description: The networks of each zone, as in V(site_zones). A zone has one network, or a mapping with one per tier.
      type: dict
      required: true

EXAMPLES: |
  - name: Show the zone of an address
    ansible.builtin.debug:
      msg: "{{ '10.77.2.11' | holdfast.platform.zone(site_zones) }}"

RETURN:
  _value:
    description: The zone's name.
    type: str
