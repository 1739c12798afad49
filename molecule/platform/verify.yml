---
- name: Verify the site
  ansible.builtin.import_playbook: ../../playbooks/verify.yml
