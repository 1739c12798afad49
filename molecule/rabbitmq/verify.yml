---
- name: Verify RabbitMQ
  hosts: rabbitmq
  gather_facts: false
  become: true
  tasks:
    - name: Run the role's verify tasks
      ansible.builtin.import_role:
        name: holdfast.platform.rabbitmq
        tasks_from: verify.yml

- name: Run the black-box tests
  ansible.builtin.import_playbook: ../shared/testinfra.yml
