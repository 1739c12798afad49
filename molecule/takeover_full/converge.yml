---
- name: Upgrade the site to the current code
  ansible.builtin.import_playbook: ../takeover/converge.yml
