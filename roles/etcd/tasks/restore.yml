---
# The backup is downloaded, verified and prepared while the members run; then all members switch at once. Rerun an interrupted restore from the
# start: it leaves either the old cluster or a new one that serves no clients yet.
- name: Check that all members are part of this run
  ansible.builtin.assert:
    that: __etcd_absent | length == 0
    fail_msg: >-
      {{ __etcd_absent | join(', ') }} is not part of this run. A cluster must be restored on all members at once: recover the missing members,
      or remove them from the inventory.
    quiet: true
  vars:
    __etcd_absent: "{{ etcd_members | map(attribute='name') | difference(ansible_play_hosts) }}"
  run_once: true
  any_errors_fatal: true

- name: Select the backup
  holdfast.platform.restic:
    settings: "{{ __etcd_backup }}/settings.json"
    operation: select
    backup: "{{ etcd_restore_time }}"
  run_once: true
  any_errors_fatal: true
  register: __etcd_selected_backup

- name: Record the start time and generate the cluster token
  ansible.builtin.set_fact:
    __etcd_start_time: "{{ now(utc=true).timestamp() }}"
    __etcd_token: "{{ etcd_cluster_name }}-{{ now(utc=true).strftime('%Y%m%dT%H%M%S') }}"
  run_once: true

- name: Restore the cluster
  module_defaults:
    holdfast.platform.etcd_restore: >-
      {{ __etcd_access | combine({
           'endpoints': [__etcd_local_url],
           'settings': __etcd_backup ~ '/settings.json',
           'backup': __etcd_selected_backup.chosen,
           'name': inventory_hostname,
           'members': dict(etcd_members | map(attribute='name') | zip(etcd_members | holdfast.platform.endpoints(etcd_peer_port))),
           'token': __etcd_token,
           'forget': etcd_restore_forget | holdfast.platform.listed,
           'data_dir': __etcd_data,
           'unit': __etcd_unit}) }}
    group/holdfast.platform.etcd: "{{ __etcd_access | combine({'endpoints': [__etcd_local_url]}) }}"
  any_errors_fatal: true
  block:
    - name: Download and verify the backup, and prepare the restored data
      holdfast.platform.etcd_restore:
        state: prepared
      register: __etcd_prepared

    - name: Record the start time of the outage
      ansible.builtin.set_fact:
        __etcd_outage: "{{ now(utc=true).timestamp() }}"
      run_once: true

    - name: Swap the data of all members
      holdfast.platform.etcd_restore:
        state: swapped

    - name: Clear stale leases, keys and passwords from the restored data
      holdfast.platform.etcd_restore:
        state: settled
      run_once: true

    - name: Reconcile the users
      holdfast.platform.etcd_auth:
        administrators: "{{ __etcd_administrators }}"
        users: "{{ etcd_users }}"
      run_once: true
      when: not ansible_check_mode

    - name: Open the members to all clients
      holdfast.platform.etcd_restore:
        state: opened

- name: Record the restore statistics
  ansible.builtin.set_fact:
    recorded_metrics: # noqa: var-naming[no-role-prefix]
      copy: "{{ __etcd_selected_backup.chosen.id[:8] }}"
      repository: "{{ __etcd_selected_backup.chosen.repository }}"
      rpo_seconds: "{{ (__etcd_outage | float - __etcd_selected_backup.chosen.time) | round(1) }}"
      seconds: "{{ (now(utc=true).timestamp() - __etcd_start_time | float) | round(1) }}"
      outage_seconds: "{{ (now(utc=true).timestamp() - __etcd_outage | float) | round(1) }}"
      revision: "{{ __etcd_prepared.statistics.revision }}"
      bytes: "{{ __etcd_prepared.statistics.bytes }}"
      keys: "{{ __etcd_prepared.statistics['keys'] }}"
  run_once: true

- name: Show the restore statistics
  ansible.builtin.debug:
    var: recorded_metrics
  run_once: true
