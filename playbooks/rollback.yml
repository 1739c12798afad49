---
# Returns an application to its previous version: holdfast rollback shop. docs/operations/release.md
#   site_service: the application
- name: Roll back the application
  ansible.builtin.import_playbook: "{{ lookup('holdfast.platform.plays', 'rollback') }}"
