---
- name: Block other operations
  holdfast.platform.postgresql_upgrade:
    step: begin
    operation: "{{ __postgresql_plan.operation }}"
  when: "'begin' in __postgresql_plan.steps"

# Stop the leader last, or Patroni would fail over to a running replica.
- name: Stop the replicas
  holdfast.platform.postgresql_upgrade:
    step: stop
    operation: "{{ __postgresql_plan.operation }}"
  when:
    - "'stop' in __postgresql_plan.steps"
    - inventory_hostname != __postgresql_plan.leader | default(__postgresql_plan.operation.primary, true)
  register: __postgresql_stopped_replica

- name: Stop the leader
  holdfast.platform.postgresql_upgrade:
    step: stop
    operation: "{{ __postgresql_plan.operation }}"
  when: ["'stop' in __postgresql_plan.steps", __postgresql_stopped_replica is skipped]
  register: __postgresql_stopped_leader

- name: Convert the leader's data with pg_upgrade
  holdfast.platform.postgresql_upgrade:
    step: convert
    operation: "{{ __postgresql_plan.operation }}"
    inspections: >-
      {{ (ansible_play_hosts | map('extract', hostvars, '__postgresql_stopped_replica')
          + ansible_play_hosts | map('extract', hostvars, '__postgresql_stopped_leader')) | selectattr('member', 'defined') | map(attribute='member') }}
  when: ["'convert' in __postgresql_plan.steps", inventory_hostname == __postgresql_plan.operation.primary]
  register: __postgresql_converted

- name: Switch the data directories
  holdfast.platform.postgresql_upgrade:
    step: switch
    operation: "{{ hostvars[__postgresql_plan.operation.primary].__postgresql_converted.operation | default(__postgresql_plan.operation) }}"
  when: "'switch' in __postgresql_plan.steps"
  register: __postgresql_switched

# Also on a resumed run, so that a corrected inventory can repair a member that does not start.
- name: Configure the target version
  ansible.builtin.import_tasks: prepare.yml
  when: "'join' in __postgresql_plan.steps"

- name: Start the leader
  holdfast.platform.postgresql_upgrade:
    step: start
    operation: "{{ __postgresql_plan.operation }}"
    inspections: "{{ ansible_play_hosts | map('extract', hostvars, '__postgresql_switched') | selectattr('member', 'defined') | map(attribute='member') }}"
    passwords: "{{ __postgresql_passwords }}"
    replication_user: "{{ postgresql_replication_user }}"
  when: ["'start' in __postgresql_plan.steps", inventory_hostname == __postgresql_plan.operation.primary]
  register: __postgresql_started

- name: Start the replicas and collect planner statistics
  holdfast.platform.postgresql_upgrade:
    step: join
    operation: "{{ hostvars[__postgresql_plan.operation.primary].__postgresql_started.operation | default(__postgresql_plan.operation) }}"
  when: "'join' in __postgresql_plan.steps"

- name: Converge the cluster
  ansible.builtin.include_tasks: main.yml
  when: "'converge' in __postgresql_plan.steps"

# pgBackRest needs a full backup after every stanza upgrade, including that of a rollback.
- name: Back up the cluster
  ansible.builtin.import_tasks: backup/full.yml
  when: ["'converge' in __postgresql_plan.steps", postgresql_backup_stores | length > 0]

- name: Allow other operations
  holdfast.platform.postgresql_upgrade:
    step: finish
    operation: "{{ __postgresql_plan.operation }}"
  register: __postgresql_finished

- name: Record the results for the audit log
  ansible.builtin.set_fact:
    recorded_metrics: # noqa: var-naming[no-role-prefix]
      old_version: "{{ __postgresql_finished.operation.old }}"
      new_version: "{{ __postgresql_finished.operation.new }}"
      result: "{{ __postgresql_finished.operation.phase }}"
      host: "{{ __postgresql_finished.operation.primary }}"
  run_once: true

- name: Show the result
  ansible.builtin.debug:
    msg: >-
      The cluster runs PostgreSQL {{ postgresql_version }}.
      {{ ansible_play_hosts | map('extract', hostvars, ['__postgresql_finished', 'notes']) | flatten | unique | join(' ') }}
  run_once: true
