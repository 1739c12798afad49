---
# One phase of a failover to this site, on the members that are reachable. See docs/operations/standby.md.
- name: Run the phase
  module_defaults:
    holdfast.platform.postgresql_standby: >-
      {{ __postgresql_pair_access | combine({'password': postgresql_superuser_password,
      'planned': postgresql_failover_planned | bool, 'fenced': postgresql_failover_fenced | bool}) }}
  block:
    - name: Run the phase's tasks
      ansible.builtin.include_tasks: "failover/{{ postgresql_failover_phase }}.yml"
