---
# Runs before any change, so that a missing database or role produces a clear error.
- name: Check the database login
  when: not ansible_check_mode
  block:
    - name: Log in to the database
      ansible.builtin.import_tasks: verify.yml
  rescue:
    - name: Report the failed login
      ansible.builtin.fail:
        msg: >-
          Kong cannot log in: {{ ansible_failed_result.msg }}.
          Check that PostgreSQL is up. If the database `kong` or its role is missing, declare both and deploy postgresql.

- name: Install the packages
  holdfast.platform.packages:
    names: [pgbouncer]

- name: Apply the configuration
  holdfast.platform.bundle:
    name: kong_database
    defaults: {unit: "{{ __kong_database_unit }}", effect: restart}
    files: "{{ __kong_database_files }}"
  register: __kong_database_bundle

- name: Start, reload or restart PgBouncer
  holdfast.platform.member:
    service: kong_database
    units: ["{{ __kong_database_unit }}"]
    effects: "{{ __kong_database_bundle.effects }}"
    bundles: [kong_database]
