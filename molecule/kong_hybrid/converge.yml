---
- name: The site
  ansible.builtin.import_playbook: ../../playbooks/site.yml
