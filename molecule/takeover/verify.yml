---
- name: Verify the site
  ansible.builtin.import_playbook: ../../playbooks/verify.yml

- name: Check the data and the start times
  ansible.builtin.import_playbook: ../shared/testinfra.yml
