---
# The backup is downloaded and verified before anything changes. After an interruption, rerun the restore from the start.
- name: Validate the Vault variables
  ansible.builtin.import_tasks: main/validate.yml

- name: Select the backup
  holdfast.platform.restic:
    settings: "{{ __vault_backup }}"
    operation: select
    backup: "{{ vault_restore_time }}"
  run_once: true
  any_errors_fatal: true
  register: __vault_selected

- name: Record the start time
  ansible.builtin.set_fact:
    __vault_start_time: "{{ now(utc=true).timestamp() }}"
  run_once: true

- name: Restore the cluster
  module_defaults:
    holdfast.platform.vault_member: "{{ __vault_access | combine({'name': inventory_hostname}) }}"
    holdfast.platform.vault_restore: "{{ __vault_access | combine({'settings': __vault_backup, 'backup': __vault_selected.chosen}) }}"
  any_errors_fatal: true
  block:
    - name: Download and verify the backup
      holdfast.platform.vault_restore:
        state: prepared
        named: "{{ vault_restore_time | length > 0 }}"
      run_once: true
      register: __vault_prepared

    - name: Start the members that are down
      holdfast.platform.member:
        service: vault
        units: ["{{ __vault_unit }}"]

    - name: Unseal the members
      holdfast.platform.vault_member: {state: unsealed}

    # Only a running cluster can load a snapshot.
    - name: Bootstrap a cluster if all members are empty
      ansible.builtin.include_tasks: main/cluster.yml
      when: not ansible_check_mode
      vars: {__vault_restoring: true}

    - name: Restore the snapshot
      holdfast.platform.vault_restore:
        state: restored
      run_once: true
      register: __vault_restored

    # The snapshot has other TLS keys for Raft. Members that kept the previous ones would reject a member that restarts later.
    - name: Restart all members
      holdfast.platform.member:
        service: vault
        units: ["{{ __vault_unit }}"]
        effects: "{{ {__vault_unit: 'restart'} }}"

    - name: Unseal the restored members
      holdfast.platform.vault_member: {state: unsealed}

    - name: Apply the current credentials and the declared state
      ansible.builtin.import_tasks: main/state.yml

- name: Record the result of the restore
  ansible.builtin.set_fact:
    recorded_metrics: # noqa: var-naming[no-role-prefix]
      copy: "{{ __vault_selected.chosen.id[:8] }}"
      repository: "{{ __vault_selected.chosen.repository }}"
      rpo_seconds: "{{ (__vault_start_time | float - __vault_selected.chosen.time) | round(1) }}"
      seconds: "{{ (now(utc=true).timestamp() - __vault_start_time | float) | round(1) }}"
      index: "{{ __vault_prepared.statistics.index }}"
      bytes: "{{ __vault_prepared.statistics.bytes }}"
      previous_state: "{{ inventory_hostname }}:{{ __vault_restored.previous }}"
  run_once: true

- name: Show the result of the restore
  ansible.builtin.debug:
    var: recorded_metrics
  run_once: true
