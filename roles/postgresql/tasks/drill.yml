---
# Runs on a host that is not a member. Writes here affect nothing else: the server neither archives nor replicates from another server.
- name: Run the restore drill
  module_defaults:
    holdfast.platform.postgresql_drill:
      stanza: "{{ postgresql_cluster_name }}"
      bin_dir: "{{ __postgresql_bin }}"
      data_dir: "{{ __postgresql_drill_data }}"
      parameters: "{{ __postgresql_dynamic.postgresql.parameters }}"
  block:
    - name: Install and configure PostgreSQL and pgBackRest
      ansible.builtin.import_tasks: drill/prepare.yml

    - name: Restore the latest backup
      holdfast.platform.postgresql_drill:
        state: restored
      register: __postgresql_drill_restored

    - name: Apply the current passwords
      holdfast.platform.postgresql_state:
        hosts: ["/run/holdfast-postgresql-drill"]
        port: 5499
        databases: "{{ lookup('holdfast.platform.provided', 'postgresql_databases', __postgresql_drill_member_vars.postgresql_databases | default({})) }}"
        roles: "{{ __postgresql_drill_accounts }}"
        grants: "{{ __postgresql_drill_member_vars.postgresql_grants | default([]) }}"
        pool_user: pgbouncer

    - name: Verify the restored instance
      holdfast.platform.postgresql_drill:
        state: verified
        queries: "{{ __postgresql_drill_member_vars.postgresql_drill_queries | default(postgresql_drill_queries) }}"
        logins: "{{ dict(__postgresql_drill_users | map(attribute='key') | zip(__postgresql_drill_users | map(attribute='value.password'))) }}"
      register: __postgresql_drill_verified

    - name: Record the results for the audit log
      ansible.builtin.set_fact:
        # noqa: var-naming[no-role-prefix]
        recorded_metrics: >-
          {{ __postgresql_drill_restored.statistics | combine(__postgresql_drill_verified.statistics)
          | combine({'provision_seconds': (__postgresql_drill_restored.begin - postgresql_drill_begun | float) | round(1)
          if postgresql_drill_begun | float else 0.0}) }}

    - name: Show the drill results
      ansible.builtin.debug:
        msg: >-
          provision {{ recorded_metrics.provision_seconds }} s |
          restore {{ (recorded_metrics.fetch_seconds + recorded_metrics.recover_seconds) | round(1) }} s |
          verify {{ recorded_metrics.verify_seconds }} s | {{ recorded_metrics.bytes }} bytes of backup {{ recorded_metrics.backup }} from repository
          {{ recorded_metrics.repository }} | latest commit {{ recorded_metrics.reached_time }}, {{ recorded_metrics.rpo }} s old |
          {{ recorded_metrics.rows }} rows, {{ recorded_metrics.tables }} tables and {{ recorded_metrics.indexes }} indexes are intact
      when: not ansible_check_mode
  always:
    - name: Remove the restored instance and its configuration
      ansible.builtin.import_tasks: drill/clean.yml
