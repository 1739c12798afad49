---
- name: Continue with the reachable members only
  ansible.builtin.import_role:
    name: holdfast.platform._common
    tasks_from: prepare_removal.yml
  vars: {removal_variable: vault_remove_member}

# The active member steps down first.
- name: Stop Vault on the removed member
  holdfast.platform.member:
    service: vault
    units: "{{ __vault_units }}"
    state: stopped
    guard: "{{ __vault_guard }}"
  when: inventory_hostname == vault_remove_member
  any_errors_fatal: true

- name: Remove the Raft peer
  holdfast.platform.vault_member:
    state: absent
    name: "{{ vault_remove_member }}"
  module_defaults:
    holdfast.platform.vault_member: "{{ __vault_access }}"
  run_once: true
  register: __vault_removal

- name: Check that the member's name is known
  ansible.builtin.assert:
    that: __vault_removal.changed or vault_remove_member in __vault_names
    fail_msg: >-
      vault_remove_member is {{ vault_remove_member }}, which is in neither the inventory nor the cluster; nothing was changed. Known members:
      {{ __vault_names | union(__vault_removal.peers) | sort | join(', ') }}
    quiet: true
  run_once: true

- name: Record the result of the removal
  ansible.builtin.set_fact:
    recorded_metrics: # noqa: var-naming[no-role-prefix]
      member: "{{ vault_remove_member }}"
      members: "{{ __vault_removal.peers | join(', ') }}"
  run_once: true
