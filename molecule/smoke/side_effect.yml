---
- name: Run the fault tests marked smoke
  ansible.builtin.import_playbook: ../shared/testinfra.yml
  vars:
    testinfra_scenarios: [operations, postgresql, rotation]
    testinfra_directory: faults
    testinfra_marks: smoke
