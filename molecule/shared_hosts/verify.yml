---
- name: Verify the site
  ansible.builtin.import_playbook: ../../playbooks/verify.yml

- name: Run the same workload tests as with the default pod network
  ansible.builtin.import_playbook: ../shared/testinfra.yml
  vars:
    testinfra_directory: ../kubernetes/tests/test_workload.py
