---
# The cluster stays online. After an interruption, rerun the restore.
- name: Install and configure Kafka
  ansible.builtin.import_tasks: prepare.yml

- name: Select the backup
  holdfast.platform.restic:
    settings: "{{ __kafka_backup }}"
    operation: select
    backup: "{{ kafka_restore_time }}"
  run_once: true
  any_errors_fatal: true
  register: __kafka_selected

- name: Start the cluster, or a new one if all members are empty
  ansible.builtin.import_tasks: main/run.yml
  vars: {__kafka_restoring: true}

- name: Restore what the cluster lacks
  holdfast.platform.kafka_restore:
    guard: "{{ __kafka_guard }}"
    settings: "{{ __kafka_backup }}"
    backup: "{{ __kafka_selected.chosen }}"
    topics: "{{ __kafka_site.kafka_topics | list }}"
    users: "{{ __kafka_member.users }}"
    groups: "{{ kafka_restore_groups | holdfast.platform.listed }}"
  when: not (ansible_check_mode and __kafka_empty)
  run_once: true
  register: __kafka_restored

- name: Record the result of the restore
  ansible.builtin.set_fact:
    recorded_metrics: "{{ __kafka_source | combine(__kafka_restored.restored | default({})) }}" # noqa: var-naming[no-role-prefix]
  run_once: true
  vars:
    __kafka_source:
      copy: "{{ __kafka_selected.chosen.id[:8] }}"
      repository: "{{ __kafka_selected.chosen.repository }}"
      rpo_seconds: "{{ (now(utc=true).timestamp() - __kafka_selected.chosen.time) | round(1) }}"

- name: Show the result of the restore
  ansible.builtin.debug:
    var: recorded_metrics
  run_once: true
