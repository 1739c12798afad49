---
- name: Verify the site
  ansible.builtin.import_playbook: ../../playbooks/verify.yml

- name: Check that all metrics arrive and no alert fires
  ansible.builtin.import_playbook: ../shared/testinfra.yml
  vars:
    testinfra_scenarios: [prometheus]
