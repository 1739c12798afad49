---
- name: Validate and plan the restore
  holdfast.platform.postgresql_restore:
    step: plan
    set: "{{ postgresql_restore_set }}"
    inspections: "{{ ansible_play_hosts | map('extract', hostvars, '__postgresql_restore_look') | map(attribute='look') }}"
    superuser_password: "{{ postgresql_superuser_password }}"
  register: __postgresql_restore_plan
  run_once: true

- name: Show the restore plan
  ansible.builtin.debug:
    msg: >-
      {{ __postgresql_restore_plan.operation.target.kind }} {{ __postgresql_restore_plan.operation.target.value }}
      from backup {{ __postgresql_restore_plan.operation.backup.label }} in repository {{ __postgresql_restore_plan.operation.backup.repo }},
      restored on {{ __postgresql_restore_plan.operation.host }} (phase {{ __postgresql_restore_plan.operation.phase }});
      leader {{ __postgresql_restore_plan.leader or 'nobody' }}
  run_once: true

- name: Restore one member to the recovery target
  holdfast.platform.postgresql_restore:
    step: recover
    operation: "{{ __postgresql_restore_plan.operation }}"
  when: inventory_hostname == __postgresql_restore_plan.operation.host

- name: Promote the restored member and rejoin the replicas
  ansible.builtin.include_tasks: restore/promote.yml
  when: not postgresql_restore_inspect | bool

- name: Pause the restore for inspection
  ansible.builtin.include_tasks: restore/inspect.yml
  when: postgresql_restore_inspect | bool
