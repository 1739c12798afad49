---
- name: Run the fault tests
  ansible.builtin.import_playbook: ../shared/testinfra.yml
  vars:
    testinfra_directory: faults
