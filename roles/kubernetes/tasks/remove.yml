---
- name: Go on with whoever answers
  ansible.builtin.import_role:
    name: holdfast.platform._common
    tasks_from: leaving.yml
  vars: {leaving_key: kubernetes_remove_node}

- name: Make sure that a node is named, and that a control plane can do the work
  ansible.builtin.assert:
    that: [kubernetes_remove_node in __kubernetes_nodes, __kubernetes_helpers | length > 0]
    fail_msg: >-
      {{ 'no other control plane answers, and the last one can not be removed' if kubernetes_remove_node in __kubernetes_nodes else
      'kubernetes_remove_node is "' ~ kubernetes_remove_node ~ '", which is not a node: name the one that leaves, as in holdfast remove ' ~
      __kubernetes_nodes[-1] }}; nothing was done
    quiet: true
  run_once: true

# They would fail on a host that has no cluster.
- name: Stop its timers
  holdfast.platform.member:
    service: kubernetes
    units: "{{ __kubernetes_units }}"
    state: stopped
  when: [inventory_hostname == kubernetes_remove_node, __kubernetes_leaving | length > 0]

- name: Work from a control plane that stays
  delegate_to: "{{ __kubernetes_helpers[0] }}"
  run_once: true
  any_errors_fatal: true
  block:
    - name: Drain it
      holdfast.platform.kubernetes_drain:
        state: drained
        nodes: ["{{ kubernetes_remove_node }}"]
        skip_absent: true      # a removal that was cut off
        why: removal
        timeout: "{{ kubernetes_remove_timeout }}"
      when: kubernetes_remove_node in ansible_play_hosts

    # It is refused when the others would lose their majority.
    - name: Take it out of etcd
      holdfast.platform.etcd_member:
        state: absent
        name: "{{ kubernetes_remove_node }}"
        peer_url: "{{ __kubernetes_leaving | holdfast.platform.endpoints(2380) | first }}"
      module_defaults:
        group/holdfast.platform.etcd: >-
          {{ __kubernetes_access | combine({'endpoints': kubernetes_members | rejectattr('name', 'equalto', kubernetes_remove_node)
             | holdfast.platform.endpoints(2379)}) }}
      when: __kubernetes_leaving | length > 0

    - name: Take it out of the cluster
      holdfast.platform.kubernetes_drain:
        state: absent
        nodes: ["{{ kubernetes_remove_node }}"]

- name: Undo on its host what joining did
  holdfast.platform.kubernetes_member:
    state: absent
    name: "{{ inventory_hostname }}"
  when: inventory_hostname == kubernetes_remove_node

- name: Delete the data of its etcd
  ansible.builtin.file:
    path: "{{ item }}/removed"
    state: absent
  loop: [/var/lib/kubernetes/etcd, /var/lib/etcd]      # the second one is that of older clusters
  when: [inventory_hostname == kubernetes_remove_node, kubernetes_remove_data | bool]

- name: Record what was done
  ansible.builtin.set_fact:
    recorded_figures: # noqa: var-naming[no-role-prefix]
      node: "{{ kubernetes_remove_node }}"
      control_plane: "{{ __kubernetes_leaving | length > 0 }}"
  run_once: true
