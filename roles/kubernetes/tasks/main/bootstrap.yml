---
# Never bootstrap a second cluster while other nodes have one but are unreachable.
- name: Refuse to bootstrap if another control plane node may have a cluster
  ansible.builtin.assert:
    that: __kubernetes_blocking_hosts | length == 0
    fail_msg: >-
      {{ inventory_hostname }} is not in a cluster and no API server responds, but these control plane nodes are in a cluster or are not part of
      this run: {{ __kubernetes_blocking_hosts | join(', ') }}. To bootstrap a cluster, run on all control plane nodes (without --limit). To join an
      existing cluster, restore its quorum first.
    quiet: true
  vars:
    __kubernetes_blocking_hosts: >-
      {{ kubernetes_members | map(attribute='name')
      | difference(__kubernetes_member_states | dict2items | rejectattr('value', 'equalto', 'member') | map(attribute='key')) }}
  when: __kubernetes_member.standing == 'unformed' and __kubernetes_member.asked    # a new host cannot query the cluster in check mode

# An interrupted bootstrap resumes without this check, which it has already passed.
- name: Refuse to bootstrap if backups of a previous cluster exist
  holdfast.platform.restic:
    settings: "{{ __kubernetes_settings }}"
    operation: assert_empty
    confirm_data_loss: "{{ site_confirm_data_loss | default([]) }}"
  when: __kubernetes_backups and __kubernetes_member_states[__kubernetes_bootstrapper] | default('') == 'unformed'
  run_once: true

- name: Bootstrap the cluster
  holdfast.platform.kubernetes_member:
    state: bootstrapped
  when: inventory_hostname == __kubernetes_bootstrapper

# etcd accepts only one new member at a time (kubeadm #2005).
- name: Join the cluster
  holdfast.platform.kubernetes_member:
    state: joined
  when: inventory_hostname != __kubernetes_bootstrapper
  throttle: 1
