---
# The prometheus role verifies that scrapes succeed.
- name: Check the node exporter units
  holdfast.platform.host_health:
    units: ["{{ __node_exporter_unit }}", "{{ __node_exporter_timer }}"]
  when: not __node_exporter_unneeded
