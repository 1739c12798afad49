---
# The schema cannot go back, so a restore is the only way to roll back.
- name: Archive the database's WAL
  run_once: true
  any_errors_fatal: true
  block:
    - name: Find PostgreSQL's leader
      ansible.builtin.import_tasks: ../main/find_database.yml

    - name: Wait until the backups can recover the present
      holdfast.platform.postgresql_database_restore:
        state: archived
      module_defaults:
        holdfast.platform.postgresql_database_restore: "{{ __keycloak_database }}"
      delegate_to: "{{ __keycloak_database_leader }}"
      register: __keycloak_archived

    - name: Record the time for the audit log, also in case the upgrade fails
      ansible.builtin.set_fact:
        recorded_metrics: {restore_time: "{{ __keycloak_archived.time | default('') }}"} # noqa: var-naming[no-role-prefix]

    - name: Show how to roll back
      ansible.builtin.debug:
        msg: "To roll back, set keycloak_version: {{ __keycloak_oldest }} and run `holdfast restore keycloak --to {{ __keycloak_archived.time }}`"
      when: not ansible_check_mode
