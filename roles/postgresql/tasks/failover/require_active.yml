---
- name: Read the role of the site
  holdfast.platform.postgresql_standby:
    step: inspect
    guard: "{{ __postgresql_guard }}"
  register: __postgresql_pair

- name: Refuse to change a standby
  ansible.builtin.assert:
    that: not __postgresql_pair.standby
    fail_msg: "PostgreSQL is read-only here, because this site is the standby. Run this command for {{ __postgresql_peer.name }}"
    quiet: true
  any_errors_fatal: true
