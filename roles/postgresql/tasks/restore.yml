---
# One member is restored and recovers to the target while the others keep their data. It is then promoted, and the others rejoin as replicas.
# See docs/decisions/0013-restore.md for the rationale and docs/operations/restore.md for the runbook.
- name: Install and configure PostgreSQL for the restore
  ansible.builtin.import_tasks: prepare.yml

- name: Require the active site
  ansible.builtin.include_tasks: failover/require_active.yml
  when: __postgresql_paired

- name: Run or abort the restore
  module_defaults:
    holdfast.platform.postgresql_restore:
      stanza: "{{ postgresql_cluster_name }}"
      bin_dir: "{{ __postgresql_bin }}"
      data_dir: "{{ __postgresql_data }}"
      port: "{{ postgresql_server_port }}"
      target:
        time: "{{ postgresql_restore_time }}"
        xid: "{{ postgresql_restore_xid }}"
        name: "{{ postgresql_restore_name }}"
        exclusive: "{{ postgresql_restore_exclusive }}"
        timeline: "{{ postgresql_restore_timeline }}"
      parameters: "{{ __postgresql_dynamic.postgresql.parameters }}"
      prefix: "{{ postgresql_etcd_prefix }}{{ postgresql_cluster_name }}/"
      guard: "{{ __postgresql_guard }}"
  block:
    - name: Inspect the state of each member
      holdfast.platform.postgresql_restore:
        step: inspect
      register: __postgresql_restore_look

    - name: Run the restore
      ansible.builtin.include_tasks: restore/run.yml
      when: not postgresql_restore_abandon | bool

    - name: Abort the restore
      ansible.builtin.include_tasks: restore/abandon.yml
      when: postgresql_restore_abandon | bool

  always:
    - name: Release the restore lock
      holdfast.platform.postgresql_restore:
        step: release
      run_once: true
