---
- name: Inspect the members
  ansible.builtin.import_tasks: inspect.yml

- name: Plan the failover
  holdfast.platform.postgresql_standby:
    step: plan
    synced: "{{ ansible_play_hosts | map('extract', hostvars, ['__postgresql_pair', 'synced']) | max }}"
  run_once: true
  register: __postgresql_failover

- name: Pass the plan to the playbook
  ansible.builtin.set_fact:
    failover_lines: "{{ __postgresql_failover.lines }}"  # noqa: var-naming[no-role-prefix]
