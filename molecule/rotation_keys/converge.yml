---
- name: Converge the site
  ansible.builtin.import_playbook: ../../playbooks/site.yml
