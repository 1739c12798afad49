---
- name: Verify the site
  ansible.builtin.import_playbook: ../../playbooks/verify.yml

- name: Run the external tests
  ansible.builtin.import_playbook: ../shared/testinfra.yml
