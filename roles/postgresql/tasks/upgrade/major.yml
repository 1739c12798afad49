---
# A major upgrade or its rollback. The plan selects the steps that remain, so a rerun resumes an interrupted run.
# See docs/decisions/0037-postgresql-major-upgrade.md for the rationale and docs/operations/postgresql-upgrade.md for the runbook.
- name: Change the major version
  any_errors_fatal: true
  vars:
    __postgresql_upgrading: true
  module_defaults:
    holdfast.platform.postgresql_upgrade:
      version: "{{ postgresql_version }}"
      port: "{{ postgresql_server_port }}"
      parameters: "{{ __postgresql_dynamic.postgresql.parameters }}"
      stanza: "{{ postgresql_cluster_name }}"
      stores: "{{ postgresql_backup_stores | map(attribute='name') }}"
      prefix: "{{ postgresql_etcd_prefix }}{{ postgresql_cluster_name }}/"
      guard: "{{ __postgresql_guard }}"
  block:
    - name: Inspect the state of each member
      holdfast.platform.postgresql_upgrade:
        step: inspect
      register: __postgresql_inspected

    - name: Plan the change of the major version
      holdfast.platform.postgresql_upgrade:
        step: plan
        to: "{{ postgresql_upgrade_to }}"
        rollback: "{{ postgresql_upgrade_rollback }}"
        confirm_data_loss: "{{ site_confirm_data_loss | default([]) }}"
        inspections: "{{ ansible_play_hosts | map('extract', hostvars, ['__postgresql_inspected', 'member']) }}"
      register: __postgresql_plan
      run_once: true

    - name: Show the plan
      ansible.builtin.debug:
        msg: >-
          {{ 'nothing to do: no member was changed' if not __postgresql_plan.steps else
             'PostgreSQL %s with the data of %s: %s' | format(postgresql_version, __postgresql_plan.operation.primary, __postgresql_plan.steps | join(', ')) }}
      run_once: true

    - name: Check the cluster and its backups
      ansible.builtin.include_tasks: upgrade/preflight.yml
      when: "'check' in __postgresql_plan.steps"

    - name: Prepare the members
      when: "'stop' in __postgresql_plan.steps"
      block:
        - name: Install the packages of the target version
          holdfast.platform.packages:
            names: "{{ __postgresql_packages }}"
            minimum: "{{ __postgresql_minimum }}"
            before: "{{ __postgresql_before_packages }}"

        # Patroni's validation needs the binaries, which check mode does not install.
        - name: Validate the configuration of the target version
          ansible.builtin.import_tasks: prepare.yml
          check_mode: true
          vars: {__postgresql_validating: true}
          when: not ansible_check_mode

    - name: Check that each member can be upgraded
      holdfast.platform.postgresql_upgrade:
        step: check
        operation: "{{ __postgresql_plan.operation }}"
        packages: "{{ __postgresql_packages }}"
      when: "'check' in __postgresql_plan.steps"

    - name: Report the preflight result
      ansible.builtin.debug:
        msg: >-
          The checks passed, and no member was stopped.{{ ' To also install the packages and run pg_upgrade --check, use --preflight instead of --check.'
          if ansible_check_mode and 'check' in __postgresql_plan.steps else '' }}
      changed_when: ansible_check_mode
      when: [__postgresql_plan.steps | length > 0, ansible_check_mode or postgresql_upgrade_preflight | bool]
      run_once: true

    - name: Run the remaining steps
      ansible.builtin.include_tasks: upgrade/steps.yml
      when: [__postgresql_plan.steps | length > 0, not ansible_check_mode, not postgresql_upgrade_preflight | bool]

  always:
    - name: Release the upgrade lock
      holdfast.platform.postgresql_upgrade:
        step: release
      run_once: true
