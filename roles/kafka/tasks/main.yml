---
- name: Install and configure Kafka
  ansible.builtin.import_tasks: prepare.yml

- name: Start the cluster
  ansible.builtin.import_tasks: main/run.yml

- name: Take the initial backup
  holdfast.platform.restic:
    settings: "{{ __kafka_backup }}"
    operation: initial_backup
    confirm_data_loss: "{{ site_confirm_data_loss | default([]) }}"
  when: __kafka_repositories | length > 0 and (__kafka_empty | length > 0 or 'start holdfast-backup-kafka.timer' in __kafka_run.steps | default([]))
