---
- name: Run the fault tests of each service
  ansible.builtin.import_playbook: ../shared/testinfra.yml
  vars:
    testinfra_site: true
    testinfra_directory: faults
    testinfra_marks: "contract{{ '' if lookup('env', 'HOLDFAST_TEST_FULL') else ' and not long' }}"

- name: Run the runbook commands
  ansible.builtin.import_playbook: ../shared/testinfra.yml
  when: lookup('env', 'HOLDFAST_TEST_FULL') | length > 0
  vars:
    testinfra_directory: runbooks
