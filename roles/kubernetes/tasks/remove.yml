---
- name: Continue with the reachable hosts only
  ansible.builtin.import_role:
    name: holdfast.platform._common
    tasks_from: prepare_removal.yml
  vars: {removal_variable: kubernetes_remove_node}

- name: Require a valid node name and another reachable control plane node
  ansible.builtin.assert:
    that: [kubernetes_remove_node in __kubernetes_nodes, __kubernetes_delegates | length > 0]
    fail_msg: >-
      {{ 'no other control plane node is reachable, and the last one cannot be removed' if kubernetes_remove_node in __kubernetes_nodes else
      'kubernetes_remove_node is "' ~ kubernetes_remove_node ~ '", which is not a node: name the node to remove, as in holdfast remove ' ~
      __kubernetes_nodes[-1] }}; nothing was changed
    quiet: true
  run_once: true

# The timers would fail on a host that is no longer in a cluster.
- name: Stop the timers on the node to remove
  holdfast.platform.member:
    service: kubernetes
    units: "{{ __kubernetes_units }}"
    state: stopped
  when: [inventory_hostname == kubernetes_remove_node, __kubernetes_leaving | length > 0]

- name: Remove the node through a remaining control plane node
  delegate_to: "{{ __kubernetes_delegates[0] }}"
  run_once: true
  any_errors_fatal: true
  block:
    - name: Drain the node
      holdfast.platform.kubernetes_drain:
        state: drained
        nodes: ["{{ kubernetes_remove_node }}"]
        skip_absent: true      # to resume an interrupted removal
        why: removal
        timeout: "{{ kubernetes_remove_timeout }}"
      when: kubernetes_remove_node in ansible_play_hosts

    # Refused if the remaining members would lose quorum.
    - name: Remove the node's etcd member
      holdfast.platform.etcd_member:
        state: absent
        name: "{{ kubernetes_remove_node }}"
        peer_url: "{{ __kubernetes_leaving | holdfast.platform.endpoints(2380) | first }}"
      module_defaults:
        group/holdfast.platform.etcd: >-
          {{ __kubernetes_access | combine({'endpoints': kubernetes_members | rejectattr('name', 'equalto', kubernetes_remove_node)
             | holdfast.platform.endpoints(2379)}) }}
      when: __kubernetes_leaving | length > 0

    - name: Delete the Node object
      holdfast.platform.kubernetes_drain:
        state: absent
        nodes: ["{{ kubernetes_remove_node }}"]

- name: Reset the removed host
  holdfast.platform.kubernetes_member:
    state: absent
    name: "{{ inventory_hostname }}"
  when: inventory_hostname == kubernetes_remove_node

- name: Delete the etcd data of the removed node
  ansible.builtin.file:
    path: "{{ item }}/removed"
    state: absent
  loop: [/var/lib/kubernetes/etcd, /var/lib/etcd]      # older clusters use the second path
  when: [inventory_hostname == kubernetes_remove_node, kubernetes_remove_data | bool]

- name: Record the results for the audit log
  ansible.builtin.set_fact:
    recorded_metrics: # noqa: var-naming[no-role-prefix]
      node: "{{ kubernetes_remove_node }}"
      control_plane: "{{ __kubernetes_leaving | length > 0 }}"
  run_once: true
