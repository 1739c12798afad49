---
# One member takes the backup, and the others skip it.
- name: Back up the RabbitMQ definitions
  ansible.builtin.import_role:
    name: holdfast.platform._common
    tasks_from: copied.yml
  vars:
    copied_service: rabbitmq
    copied_figures: [vhosts, users, queues]
