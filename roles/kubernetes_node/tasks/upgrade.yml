---
# Drains, upgrades and uncordons one node or one batch of nodes. The cluster upgrade decides the order and upgrades the API servers
# first.
- name: Drain the node
  holdfast.platform.kubernetes_drain:
    state: drained
    nodes: ["{{ inventory_hostname }}"]
    why: "upgrade to {{ __kubernetes_node_target }}"
    timeout: "{{ kubernetes_node_drain_timeout }}"
  delegate_to: "{{ __kubernetes_node_delegate }}"

- name: Activate the new binaries
  holdfast.platform.artifact:
    names: [kubernetes]
    url: "{{ kubernetes_node_mirror_url }}"
    directory: "{{ mirror_directory | default(omit) }}"
    lock: "{{ mirror_lock | default(omit) }}"

- name: Restart the kubelet
  holdfast.platform.kubernetes_upgrade:
    state: node
    name: "{{ inventory_hostname }}"
    version: "{{ __kubernetes_node_target }}"
    guard: "{{ upgraded_guard | default(omit, true) }}"

- name: Uncordon the node
  holdfast.platform.kubernetes_drain:
    state: released
    nodes: ["{{ inventory_hostname }}"]
    timeout: "{{ kubernetes_node_drain_timeout }}"
  delegate_to: "{{ __kubernetes_node_delegate }}"
