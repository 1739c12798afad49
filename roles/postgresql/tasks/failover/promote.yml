---
- name: Stop writes at the other site and promote this one
  holdfast.platform.postgresql_standby:
    step: promote
  run_once: true
  register: __postgresql_failover

- name: Record the results for the audit log
  ansible.builtin.set_fact:
    recorded_metrics: "{{ __postgresql_failover.statistics }}"  # noqa: var-naming[no-role-prefix]
