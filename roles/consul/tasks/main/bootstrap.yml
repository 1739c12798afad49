---
# All declared servers have responded, and none of them belongs to a cluster.
- name: Require all servers to be in this run
  ansible.builtin.assert:
    that: __consul_names | difference(ansible_play_hosts) | length == 0
    fail_msg: >-
      no Consul server has data, and {{ __consul_names | difference(ansible_play_hosts) | join(', ') }} is not part of this run.
      Bootstrapping a new cluster needs all servers in one run (without --limit)
    quiet: true

- name: Refuse to bootstrap if backups of a previous cluster exist
  holdfast.platform.restic:
    settings: "{{ __consul_backup }}/settings.json"
    operation: assert_empty
    confirm_data_loss: "{{ site_confirm_data_loss | default([]) }}"
  when: __consul_backups
  run_once: true

- name: Start all servers in bootstrap mode
  holdfast.platform.consul_member:
    state: bootstrapped
    name: "{{ inventory_hostname }}"
  module_defaults:
    holdfast.platform.consul_member: "{{ __consul_access }}"

- name: Apply the declared state to the new cluster
  holdfast.platform.consul_state:
  module_defaults:
    holdfast.platform.consul_state: "{{ __consul_state }}"
  run_once: true
