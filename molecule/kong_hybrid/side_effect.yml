---
- name: Break it on purpose
  ansible.builtin.import_playbook: ../shared/testinfra.yml
  vars:
    testinfra_directory: faults
