---
# Stop the leader last, or Patroni would fail over to a running replica.
- name: Stop the other members
  holdfast.platform.postgresql_restore:
    step: stop
  when:
    - __postgresql_restore_plan.operation.phase not in ['starting', 'leading']
    - inventory_hostname not in [__postgresql_restore_plan.operation.host, __postgresql_restore_plan.leader]

- name: Stop the leader
  holdfast.platform.postgresql_restore:
    step: stop
  when:
    - __postgresql_restore_plan.operation.phase not in ['starting', 'leading']
    - inventory_hostname == __postgresql_restore_plan.leader
    - inventory_hostname != __postgresql_restore_plan.operation.host

- name: Promote the restored member
  holdfast.platform.postgresql_restore:
    step: promote
    replication_user: "{{ postgresql_replication_user }}"
    passwords: "{{ __postgresql_passwords }}"
  register: __postgresql_restore_promoted
  when: inventory_hostname == __postgresql_restore_plan.operation.host

- name: Rejoin the other members as replicas
  holdfast.platform.postgresql_restore:
    step: rejoin
    system: "{{ hostvars[__postgresql_restore_plan.operation.host].__postgresql_restore_promoted.system }}"
  when: inventory_hostname != __postgresql_restore_plan.operation.host

# Apply the current configuration, passwords, grants and all other declared state.
- name: Converge the restored cluster
  ansible.builtin.include_tasks: main.yml

# Recovery to any later point in time starts from this backup.
- name: Take a full backup of the new timeline
  holdfast.platform.postgresql_backup:
  when: postgresql_backup_stores | length > 0

- name: Finish the restore
  holdfast.platform.postgresql_restore:
    step: finish
  when: inventory_hostname == __postgresql_restore_plan.operation.host

- name: Record the results for the audit log
  ansible.builtin.set_fact:
    recorded_metrics: "{{ __metrics | combine(__done.seconds) }}"  # noqa: var-naming[no-role-prefix]
  vars:
    __metrics:
      target: "{{ (__done.target.kind ~ ' ' ~ __done.target.value) | trim }}"
      backup: "{{ __done.backup.label }}"
      repository: "{{ __done.backup.repo }}"
      host: "{{ __done.host }}"
      reached_time: "{{ __done.reached.time }}"
      reached_lsn: "{{ __done.reached.lsn }}"
      timeline: "{{ __done.reached.timeline }}"
    __done: "{{ hostvars[__postgresql_restore_plan.operation.host].__postgresql_restore_promoted.operation }}"
  run_once: true

- name: Show the restore results
  ansible.builtin.debug:
    var: recorded_metrics
  run_once: true
