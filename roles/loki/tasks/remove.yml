---
- name: Continue with the reachable members only
  ansible.builtin.import_role:
    name: holdfast.platform._common
    tasks_from: prepare_removal.yml
  vars: {removal_variable: loki_remove_member}

- name: Remove the member from the ring
  holdfast.platform.loki_member:
    state: absent
    name: "{{ loki_remove_member }}"
    timeout: "{{ loki_remove_timeout | holdfast.platform.typed('loki_remove_timeout') }}"
  module_defaults:
    holdfast.platform.loki_member: "{{ __loki_access }}"
  run_once: true
  register: __loki_removed

- name: Stop Loki on the removed host
  holdfast.platform.member:
    service: loki
    units: ["{{ __loki_unit }}"]
    state: stopped
  when: inventory_hostname == loki_remove_member

- name: Record the removal
  ansible.builtin.set_fact:
    recorded_metrics: # noqa: var-naming[no-role-prefix]
      member: "{{ loki_remove_member }}"
      members: "{{ __loki_removed.members | join(', ') }}"
  run_once: true
