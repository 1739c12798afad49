---
# The backup is downloaded and verified first, then restored atomically while the servers stay online. After an interruption, rerun the restore
# from the start.
- name: Select the backup
  holdfast.platform.restic:
    settings: "{{ __consul_backup }}/settings.json"
    operation: select
    backup: "{{ consul_restore_time }}"
  run_once: true
  any_errors_fatal: true
  register: __consul_selected_backup

- name: Record the start time
  ansible.builtin.set_fact:
    __consul_start_time: "{{ now(utc=true).timestamp() }}"
    __consul_restore_id: "{{ now(utc=true).strftime('%Y%m%dT%H%M%S') }}"
  run_once: true

- name: Restore the cluster
  module_defaults:
    holdfast.platform.consul_restore: >-
      {{ __consul_access | combine({'settings': __consul_backup ~ '/settings.json', 'backup': __consul_selected_backup.chosen, 'token': __consul_restore_id}) }}
    holdfast.platform.consul_member: "{{ __consul_access }}"
    holdfast.platform.consul_state: "{{ __consul_state }}"
  any_errors_fatal: true
  block:
    - name: Download and verify the backup
      holdfast.platform.consul_restore:
        state: prepared
        named: "{{ consul_restore_time | length > 0 }}"
      run_once: true
      register: __consul_prepared

    - name: Start servers that are down
      holdfast.platform.member:
        service: consul
        units: ["{{ __consul_unit }}"]

    # Needed after a total data loss. A server that belongs to a cluster is left unchanged.
    - name: Bootstrap the cluster if all servers are empty
      holdfast.platform.consul_member:
        state: bootstrapped
        name: "{{ inventory_hostname }}"

    - name: Record the start of the outage
      ansible.builtin.set_fact:
        __consul_outage: "{{ now(utc=true).timestamp() }}"
      run_once: true

    - name: Restore the snapshot
      holdfast.platform.consul_restore:
        state: restored
      run_once: true
      register: __consul_restored

    - name: Apply the currently declared state to the cluster
      holdfast.platform.consul_state:
      when: not ansible_check_mode
      run_once: true

- name: Record the result of the restore
  ansible.builtin.set_fact:
    recorded_metrics: # noqa: var-naming[no-role-prefix]
      copy: "{{ __consul_selected_backup.chosen.id[:8] }}"
      repository: "{{ __consul_selected_backup.chosen.repository }}"
      rpo_seconds: "{{ (__consul_outage | float - __consul_selected_backup.chosen.time) | round(1) }}"
      seconds: "{{ (now(utc=true).timestamp() - __consul_start_time | float) | round(1) }}"
      outage_seconds: "{{ (now(utc=true).timestamp() - __consul_outage | float) | round(1) }}"
      index: "{{ __consul_prepared.statistics.index }}"
      bytes: "{{ __consul_prepared.statistics.bytes }}"
      cluster: "{{ __consul_prepared.statistics.cluster | default('') }}"
      keys_in_backup: "{{ __consul_prepared.statistics['keys'] }}"
      keys: "{{ __consul_restored.counts['keys'] }}"
      services: "{{ __consul_restored.counts.services }}"
      tokens_kept: "{{ __consul_restored.counts.tokens_kept }}"
      tokens_returned: "{{ __consul_restored.counts.tokens_returned }}"
      sessions_ended: "{{ __consul_restored.sessions }}"
  run_once: true

- name: Show the result of the restore
  ansible.builtin.debug:
    var: recorded_metrics
  run_once: true
