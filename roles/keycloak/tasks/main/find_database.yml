---
- name: Ask the PostgreSQL members for their roles
  holdfast.platform.postgresql_database_restore:
    state: inspected
    time: "{{ keycloak_restore_time }}"
  module_defaults:
    holdfast.platform.postgresql_database_restore: "{{ __keycloak_database }}"
  delegate_to: "{{ item }}"
  loop: "{{ __keycloak_postgresql | map(attribute='name') }}"
  ignore_unreachable: true
  any_errors_fatal: false
  failed_when: false
  register: __keycloak_database_members

- name: Require PostgreSQL's leader
  ansible.builtin.assert:
    that: __keycloak_database_leader | length > 0
    fail_msg: >-
      nothing was changed: {{ __keycloak_database_members.results | map(attribute='msg', default='') | select | unique | join('; ')
      or 'PostgreSQL has no leader' }}
    quiet: true
