---
# Restores the definitions to running members or to empty hosts. Messages are not restored.
- name: Select the backup
  holdfast.platform.restic:
    settings: "{{ __rabbitmq_backup }}/settings.json"
    operation: select
    backup: "{{ rabbitmq_restore_time }}"
  run_once: true
  any_errors_fatal: true
  register: __rabbitmq_selected

- name: Record the start time
  ansible.builtin.set_fact:
    __rabbitmq_start_time: "{{ now(utc=true).timestamp() }}"
  run_once: true

- name: Deploy the cluster before the restore
  ansible.builtin.include_tasks: main.yml
  vars:
    __rabbitmq_restoring: true

- name: Restore the definitions from the backup
  holdfast.platform.rabbitmq_restore:
    settings: "{{ __rabbitmq_backup }}/settings.json"
    backup: "{{ __rabbitmq_selected.chosen }}"
  module_defaults:
    holdfast.platform.rabbitmq_restore: "{{ __rabbitmq_access }}"
  run_once: true
  any_errors_fatal: true
  register: __rabbitmq_restored

- name: Start the backup timer
  holdfast.platform.member:
    service: rabbitmq
    units: "{{ __rabbitmq_units }}"

- name: List the objects that were not restored
  ansible.builtin.debug:
    msg:
      exist in another form, left unchanged: "{{ __rabbitmq_restored.differs }}"
      removed from the inventory since the backup: "{{ __rabbitmq_restored.omitted }}"
  when: (__rabbitmq_restored.differs + __rabbitmq_restored.omitted) | length > 0
  run_once: true

- name: Record the restore statistics
  ansible.builtin.set_fact:
    recorded_metrics: # noqa: var-naming[no-role-prefix]
      copy: "{{ __rabbitmq_selected.chosen.id[:8] }}"
      repository: "{{ __rabbitmq_selected.chosen.repository }}"
      rpo_seconds: "{{ (__rabbitmq_start_time | float - __rabbitmq_selected.chosen.time) | round(1) }}"
      seconds: "{{ (now(utc=true).timestamp() - __rabbitmq_start_time | float) | round(1) }}"
      came_back: "{{ __rabbitmq_restored.steps | length }}"
      differs: "{{ __rabbitmq_restored.differs | length }}"
      omitted: "{{ __rabbitmq_restored.omitted | length }}"
      queues: "{{ __rabbitmq_restored.statistics.queues }}"
  run_once: true

- name: Show the restore statistics
  ansible.builtin.debug:
    var: recorded_metrics
  run_once: true
