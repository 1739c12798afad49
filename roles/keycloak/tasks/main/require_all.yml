---
# A member that was left out would keep its version and its caches.
- name: Require all members to be in this run
  ansible.builtin.assert:
    that: __keycloak_names | difference(ansible_play_hosts) | length == 0
    fail_msg: >-
      nothing was changed: {{ __keycloak_names | difference(ansible_play_hosts) | join(', ') }} is unreachable or excluded by --limit.
      Start the host, or remove it from the inventory
    quiet: true
  run_once: true
  any_errors_fatal: true
