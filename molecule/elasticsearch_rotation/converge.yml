---
- name: Deploy the site
  ansible.builtin.import_playbook: ../../playbooks/site.yml
