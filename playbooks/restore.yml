---
# Runs only for explicitly selected services, because data written after the recovery target is lost.
- name: Restore the selected services
  ansible.builtin.import_playbook: "{{ lookup('holdfast.platform.plays', 'restore') }}"
