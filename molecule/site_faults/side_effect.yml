---
- name: Break each service on purpose
  ansible.builtin.import_playbook: ../shared/testinfra.yml
  vars:
    testinfra_site: true
    testinfra_directory: faults
    testinfra_marks: "contract{{ '' if lookup('env', 'HOLDFAST_TEST_FULL') else ' and not long' }}"

- name: Type what the runbooks say
  ansible.builtin.import_playbook: ../shared/testinfra.yml
  when: lookup('env', 'HOLDFAST_TEST_FULL') | length > 0
  vars:
    testinfra_directory: runbooks
