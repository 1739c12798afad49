---
- name: Use the release's secrets and backups
  ansible.builtin.import_playbook: ../shared/testinfra.yml
  vars:
    testinfra_directory: faults
