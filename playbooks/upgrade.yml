---
# Upgrades a service to the latest packages or the lock file's version, one member at a time under its guard: holdfast upgrade postgresql.
- name: Upgrade the selected services
  ansible.builtin.import_playbook: "{{ lookup('holdfast.platform.plays', 'upgrade') }}"
