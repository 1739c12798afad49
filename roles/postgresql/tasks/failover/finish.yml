---
# The site's earlier backups, if any, end where it became a standby.
- name: Attach the other site, and back up the new timeline even if that fails
  block:
    - name: Attach the other site as the standby
      holdfast.platform.postgresql_standby:
        step: finish
      run_once: true
      register: __postgresql_failover
  always:
    - name: Take a full backup of the new timeline
      holdfast.platform.postgresql_backup:
      when: postgresql_backup_stores | length > 0

- name: Pass the result to the playbook
  ansible.builtin.set_fact:
    failover_lines: "{{ __postgresql_failover.lines }}"  # noqa: var-naming[no-role-prefix]
