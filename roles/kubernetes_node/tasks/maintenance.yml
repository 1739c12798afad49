---
# Runs before and after a rolling reboot or restart. A node that was cordoned for another reason stays cordoned.
- name: Drain or uncordon the node
  holdfast.platform.kubernetes_drain:
    state: "{{ 'drained' if maintenance_state == 'begin' else 'released' }}"
    nodes: ["{{ inventory_hostname }}"]
    why: rolling reboot or restart
    match_why: true
    timeout: "{{ kubernetes_node_drain_timeout | holdfast.platform.typed('kubernetes_node_drain_timeout') }}"
  delegate_to: "{{ (__kubernetes_node_serving | reject('equalto', inventory_hostname) | list + __kubernetes_node_planes) | first }}"
  vars:
    __kubernetes_node_planes: "{{ kubernetes_node_control_planes | map(attribute='name') }}"
    __kubernetes_node_serving: "{{ __kubernetes_node_planes | select('in', maintenance_serving.kubernetes | default([])) }}"
