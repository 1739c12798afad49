---
- name: Check that hybrid mode has a control plane
  ansible.builtin.assert:
    that: __kong_control_planes | length > 0
    fail_msg: kong_hybrid is true, but no Kong host has a database; add the kong_database service to some of the Kong hosts
    quiet: true
  when: kong_hybrid | bool

- name: Check that kong_version is supported
  ansible.builtin.assert:
    that:
      - kong_version is not float
      - __kong_pin is match('([0-9]+([.][0-9]+){1,2})?$')
      - __kong_series is version(__kong_oldest, '>=')
    fail_msg: 'kong_version: Kong {{ __kong_oldest }} or later is required; write a quoted version or series, such as "3.9.3" or "3.9"'
    quiet: true
  any_errors_fatal: true

- name: Check the format of kong_repository_fingerprint
  ansible.builtin.assert:
    that: __kong_fingerprint is match('([0-9A-F]{40})?$')
    fail_msg: "kong_repository_fingerprint: expected the 40 hexadecimal digits of the primary key; see docs/services/kong.md"
    quiet: true
  any_errors_fatal: true
