---
- name: Run the services' health checks
  ansible.builtin.import_playbook: ../../playbooks/verify.yml

- name: Run the integration tests
  ansible.builtin.import_playbook: ../shared/testinfra.yml
