---
# Newest packages of a service, or the version of the lock file, one member at a time under guard: holdfast upgrade postgresql.
- name: Every service that has the verb
  ansible.builtin.import_playbook: "{{ lookup('holdfast.platform.plays', 'upgrade') }}"
