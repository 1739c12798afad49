---
- name: Continue with the reachable servers only
  ansible.builtin.import_role:
    name: holdfast.platform._common
    tasks_from: prepare_removal.yml
  vars: {removal_variable: consul_remove_member}

# A leader transfers leadership first.
- name: Stop Consul on the removed server
  holdfast.platform.member:
    service: consul
    units: "{{ __consul_units }}"
    state: stopped
    guard: "{{ __consul_guard }}"
  when: inventory_hostname == consul_remove_member

- name: Remove the server from the cluster
  holdfast.platform.consul_member:
    state: absent
    name: "{{ consul_remove_member }}"
  module_defaults:
    holdfast.platform.consul_member: "{{ __consul_access }}"
  run_once: true
  register: __consul_removal

- name: Check that the server name is known
  ansible.builtin.assert:
    that: __consul_removal.changed or consul_remove_member in __consul_names
    fail_msg: >-
      consul_remove_member is {{ consul_remove_member }}, which is in neither the inventory nor the cluster; nothing was changed. Known servers:
      {{ __consul_names | union(__consul_removal.servers) | sort | join(', ') }}
    quiet: true
  run_once: true

- name: Delete the removed server's data
  ansible.builtin.file:
    path: "{{ __consul_data }}"
    state: absent
  when: [inventory_hostname == consul_remove_member, consul_remove_data | bool]

- name: Record the result of the removal
  ansible.builtin.set_fact:
    recorded_metrics: # noqa: var-naming[no-role-prefix]
      member: "{{ consul_remove_member }}"
      leader: "{{ __consul_removal.leader }}"
      members: "{{ __consul_removal.servers | join(', ') }}"
  run_once: true
