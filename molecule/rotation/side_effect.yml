---
- name: Run the fault tests
  ansible.builtin.import_playbook: ../shared/testinfra.yml
  vars:
    testinfra_directory: faults
    # The case marked smoke rotates a subset of the same credentials.
    testinfra_marks: "not smoke{{ '' if lookup('env', 'HOLDFAST_TEST_FULL') else ' and not full' }}"
