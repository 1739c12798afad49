---
# One member takes the backup, and the others skip it.
- name: Back up the RabbitMQ definitions
  ansible.builtin.import_role:
    name: holdfast.platform._common
    tasks_from: backup_metrics.yml
  vars:
    backup_metrics_service: rabbitmq
    backup_metrics_keys: [vhosts, users, queues]
