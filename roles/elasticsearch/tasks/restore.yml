---
# Restores onto running or empty members. Existing indices are left unchanged.
- name: Record the start time
  ansible.builtin.set_fact:
    __elasticsearch_start_time: "{{ now(utc=true).timestamp() }}"
  run_once: true

- name: Ensure that a cluster is running
  ansible.builtin.include_tasks: main.yml
  vars:
    __elasticsearch_restoring: true

- name: List the snapshots in check mode
  when: ansible_check_mode
  run_once: true
  block:
    - name: Refuse a preview without a cluster
      ansible.builtin.assert:
        that: __elasticsearch_cluster.formed
        fail_msg: only a running cluster can read snapshots, and check mode starts none. Run the restore without --check
        quiet: true

    - name: Read the snapshots
      holdfast.platform.elasticsearch_snapshot:
        operation: list
        repositories: "{{ __elasticsearch_restore_repositories }}"
        indices: "{{ elasticsearch_restore_indices }}"
      module_defaults:
        holdfast.platform.elasticsearch_snapshot: "{{ __elasticsearch_access }}"
      register: __elasticsearch_listed

    - name: Show the snapshots
      ansible.builtin.debug:
        msg: "{{ __elasticsearch_listed.snapshots | join('\n') or 'no snapshot matches' }}"

- name: Restore the snapshot
  holdfast.platform.elasticsearch_snapshot:
    operation: restore
    repositories: "{{ __elasticsearch_restore_repositories }}"
    snapshot: "{{ elasticsearch_restore_time }}"
    cluster: "{{ elasticsearch_restore_cluster }}"
    indices: "{{ elasticsearch_restore_indices }}"
    prefix: "{{ elasticsearch_restore_prefix }}"
    global_state: "{{ elasticsearch_restore_global_state }}"
  module_defaults:
    holdfast.platform.elasticsearch_snapshot: "{{ __elasticsearch_access }}"
  run_once: true
  any_errors_fatal: true
  register: __elasticsearch_restored

# The global state is as old as the snapshot.
- name: Reapply the declared settings, objects and users
  holdfast.platform.elasticsearch_state:
  module_defaults:
    holdfast.platform.elasticsearch_state: "{{ __elasticsearch_state }}"
  run_once: true

# After a partial restore the cluster gets no snapshot yet: the next restore would have two clusters to choose from.
- name: Take a snapshot of the recovered cluster
  holdfast.platform.elasticsearch_snapshot:
    operation: backup
  module_defaults:
    holdfast.platform.elasticsearch_snapshot: "{{ __elasticsearch_snapshot_args }}"
  when: __elasticsearch_backups and __elasticsearch_restored.recovered and not ansible_check_mode
  run_once: true

- name: Record the restore in the audit log
  ansible.builtin.set_fact:
    recorded_metrics: # noqa: var-naming[no-role-prefix]
      copy: "{{ __elasticsearch_restored.chosen.id }}"
      repository: "{{ __elasticsearch_restored.chosen.repository }}"
      cluster: "{{ __elasticsearch_restored.cluster }}"
      backup_time: "{{ __elasticsearch_restored.chosen.time }}"
      rpo_seconds: "{{ (__elasticsearch_start_time | float - __elasticsearch_restored.chosen.time) | round(1) }}"
      seconds: "{{ (now(utc=true).timestamp() - __elasticsearch_start_time | float) | round(1) }}"
      came_back: "{{ __elasticsearch_restored.names | length }}"
      documents: "{{ __elasticsearch_restored.documents }}"
      global_state: "{{ __elasticsearch_restored.global_state }}"
      stayed: "{{ __elasticsearch_restored.left | length }}"
  run_once: true

- name: Show the restore summary
  ansible.builtin.debug:
    var: recorded_metrics
  run_once: true
