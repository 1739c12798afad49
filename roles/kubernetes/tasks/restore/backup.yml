---
# The backup is downloaded, verified and staged while the members keep running; then all members switch at once. An interrupted
# restore is rerun from the start.
- name: Require all control plane nodes to be in this run
  ansible.builtin.assert:
    that: __kubernetes_absent | length == 0
    fail_msg: >-
      {{ __kubernetes_absent | join(', ') }} is not part of this run. A restore needs all control plane nodes at once: bring the missing nodes
      online, or remove them from the inventory.
    quiet: true
  vars:
    __kubernetes_absent: "{{ kubernetes_members | map(attribute='name') | difference(ansible_play_hosts) }}"
  run_once: true
  any_errors_fatal: true

- name: Select the backup
  holdfast.platform.restic:
    settings: "{{ __kubernetes_settings }}"
    operation: select
    backup: "{{ kubernetes_restore_time }}"
  run_once: true
  any_errors_fatal: true
  register: __kubernetes_selected

- name: Record the start time and generate the cluster token
  ansible.builtin.set_fact:
    __kubernetes_start_time: "{{ now(utc=true).timestamp() }}"
    __kubernetes_token: "{{ kubernetes_cluster_name }}-{{ now(utc=true).strftime('%Y%m%dT%H%M%S') }}"
  run_once: true

- name: Restore the cluster
  module_defaults:
    holdfast.platform.kubernetes_restore:
      backup: "{{ __kubernetes_selected.chosen }}"
      name: "{{ inventory_hostname }}"
      members: "{{ dict(kubernetes_members | map(attribute='name') | zip(kubernetes_members | holdfast.platform.endpoints(2380))) }}"
      token: "{{ __kubernetes_token }}"
      server: "{{ __kubernetes_local_server }}"
      config: "{{ lookup('ansible.builtin.template', __kubernetes_config) }}"
    group/holdfast.platform.etcd: "{{ __kubernetes_access | combine({'endpoints': ['https://127.0.0.1:2379']}) }}"
  any_errors_fatal: true
  block:
    - name: Download and verify the backup, and stage the new data
      holdfast.platform.kubernetes_restore:
        state: prepared
      register: __kubernetes_prepared

    - name: Record the start time of the outage
      ansible.builtin.set_fact:
        __kubernetes_outage_start: "{{ now(utc=true).timestamp() }}"
      run_once: true

    - name: Stop the API servers
      holdfast.platform.kubernetes_restore:
        state: closed

    - name: Swap the data of all etcd members
      holdfast.platform.kubernetes_restore:
        state: swapped
      register: __kubernetes_swapped

    - name: Start the API servers
      holdfast.platform.kubernetes_restore:
        state: opened

# The next deployment removes the backup's retired encryption keys.
- name: Re-encrypt restored Secrets with the current key
  holdfast.platform.kubernetes_encryption:
    state: rewritten
    server: "{{ __kubernetes_local_server }}"
  module_defaults:
    group/holdfast.platform.etcd: "{{ __kubernetes_access }}"
  when: __kubernetes_swapped.older_keys
  run_once: true

- name: Record the results for the audit log
  ansible.builtin.set_fact:
    recorded_metrics: # noqa: var-naming[no-role-prefix]
      copy: "{{ __kubernetes_selected.chosen.id[:8] }}"
      repository: "{{ __kubernetes_selected.chosen.repository }}"
      rpo_seconds: "{{ (__kubernetes_outage_start | float - __kubernetes_selected.chosen.time) | round(1) }}"
      seconds: "{{ (now(utc=true).timestamp() - __kubernetes_start_time | float) | round(1) }}"
      outage_seconds: "{{ (now(utc=true).timestamp() - __kubernetes_outage_start | float) | round(1) }}"
      revision: "{{ __kubernetes_prepared.statistics.revision }}"
      bytes: "{{ __kubernetes_prepared.statistics.bytes }}"
      keys: "{{ __kubernetes_prepared.statistics['keys'] }}"
  run_once: true
