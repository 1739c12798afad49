---
# One phase of a failover to this site, on the members that are reachable. A host may also have PostgreSQL's facts. See docs/operations/standby.md.
- name: Run the phase
  holdfast.platform.kafka_standby:
    step: "{{ kafka_failover_phase }}"
    planned: "{{ kafka_failover_planned | bool }}"
    fenced: "{{ kafka_failover_fenced | bool }}"
  module_defaults:
    holdfast.platform.kafka_standby: "{{ __kafka_pair }}"
  when: kafka_failover_phase != 'finish' and inventory_hostname == __kafka_first_broker
  register: __kafka_phase

- name: Keep the result for the last phase
  ansible.builtin.set_fact:
    __kafka_failover: "{{ hostvars[__kafka_first_broker].__kafka_phase }}"
  when: kafka_failover_phase != 'finish'

- name: Pass the result to the playbook
  ansible.builtin.set_fact:
    failover_is_standby: "{{ failover_is_standby | default(true) and __kafka_failover.standby }}" # noqa: var-naming[no-role-prefix]
    failover_lines: "{{ failover_lines | default([]) | reject('match', 'kafka: ') | list + __kafka_failover.lines }}" # noqa: var-naming[no-role-prefix]
