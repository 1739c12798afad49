---
- name: Continue with the reachable members only
  ansible.builtin.import_role:
    name: holdfast.platform._common
    tasks_from: prepare_removal.yml
  vars: {removal_variable: object_store_remove_member}

- name: Check that the member is in the inventory
  ansible.builtin.assert:
    that: object_store_remove_member in __object_store_names
    fail_msg: >-
      object_store_remove_member is {{ object_store_remove_member }}, but the members are {{ __object_store_names | join(', ') }}; nothing was
      changed. Remove a member from the cluster before you delete it from the inventory
    quiet: true
  run_once: true

- name: Stop the servers on the removed member
  holdfast.platform.member:
    service: object_store
    units: "{{ __object_store_units }}"
    state: stopped
    guard: "{{ __object_store_guard }}"
  when: inventory_hostname == object_store_remove_member
  any_errors_fatal: true

- name: Remove the master and replace the member's replicas
  holdfast.platform.object_store_remove:
    name: "{{ object_store_remove_member }}"
    timeout: "{{ object_store_remove_timeout | holdfast.platform.typed('object_store_remove_timeout') }}"
  module_defaults:
    holdfast.platform.object_store_remove: "{{ __object_store_access }}"
  run_once: true

- name: Record the removal
  ansible.builtin.set_fact:
    recorded_metrics: # noqa: var-naming[no-role-prefix]
      member: "{{ object_store_remove_member }}"
      members: "{{ __object_store_names | reject('equalto', object_store_remove_member) | join(', ') }}"
  run_once: true
