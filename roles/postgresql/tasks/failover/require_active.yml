---
- name: Check whether the site is a standby
  ansible.builtin.import_tasks: read_role.yml

- name: Refuse to change a standby
  ansible.builtin.assert:
    that: not __postgresql_pair.standby
    fail_msg: "PostgreSQL is read-only here, because this site is the standby. Run this command for {{ __postgresql_peer.name }}"
    quiet: true
  any_errors_fatal: true
