---
# Keycloak keeps serving until its database has been recovered and checked. After an interruption, rerun the restore from the start.
- name: Restore Keycloak's database
  module_defaults:
    holdfast.platform.postgresql_database_restore: "{{ __keycloak_database }}"
  vars:
    # A restore may roll back an upgrade, but never performs one.
    __keycloak_wanted: "{{ __keycloak_site_version if __keycloak_site_version is version(__keycloak_oldest, '<') else __keycloak_oldest }}"
    __keycloak_stopped: true
  block:
    - name: Inspect the member
      ansible.builtin.import_tasks: main/inspect.yml

    - name: Require all members
      ansible.builtin.import_tasks: main/require_all.yml

    - name: Recover the database beside the live one
      run_once: true
      any_errors_fatal: true
      block:
        - name: Find PostgreSQL's leader
          ansible.builtin.import_tasks: main/find_database.yml

        - name: Recover and check the database
          holdfast.platform.postgresql_database_restore:
            state: staged
            time: "{{ keycloak_restore_time }}"
          delegate_to: "{{ __keycloak_database_leader }}"
          register: __keycloak_staged

        - name: Refuse a database of a newer version
          ansible.builtin.assert:
            that: ansible_check_mode or __keycloak_staged.statistics.version is version(__keycloak_wanted, '<=')
            fail_msg: >-
              nothing was changed: at that time, the database belonged to Keycloak {{ __keycloak_staged.statistics.version | default('') }}, which
              {{ __keycloak_wanted }} cannot read. Choose an earlier time, or the newer version
            quiet: true

    - name: Build the version to start
      ansible.builtin.import_tasks: main/build.yml

    - name: Stop all members
      holdfast.platform.member:
        service: keycloak
        units: ["{{ __keycloak_unit }}"]
        state: stopped
      any_errors_fatal: true

    - name: Put the recovered database in place
      holdfast.platform.postgresql_database_restore:
        state: swapped
      delegate_to: "{{ __keycloak_database_leader }}"
      run_once: true
      any_errors_fatal: true
      register: __keycloak_swapped

    - name: Start the members, and apply the current secrets and realms
      ansible.builtin.import_tasks: main/apply.yml

- name: Record the result of the restore
  ansible.builtin.set_fact:
    recorded_metrics: # noqa: var-naming[no-role-prefix]
      "{{ __keycloak_staged.statistics | default({}) | combine({'previous_state': __keycloak_swapped.previous | default('')}) }}"
  run_once: true

- name: Show the result of the restore
  ansible.builtin.debug:
    var: recorded_metrics
  run_once: true
