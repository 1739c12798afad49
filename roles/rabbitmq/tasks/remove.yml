---
- name: Continue with the reachable members only
  ansible.builtin.import_role:
    name: holdfast.platform._common
    tasks_from: prepare_removal.yml
  vars: {removal_variable: rabbitmq_remove_member}

# RabbitMQ deletes the classic queues of a node that it forgets.
- name: Refuse to lose queues that exist only on this member
  holdfast.platform.rabbitmq_member:
    state: removable
    name: "{{ rabbitmq_remove_member }}"
    confirm_data_loss: "{{ site_confirm_data_loss | default([]) }}"
  module_defaults:
    holdfast.platform.rabbitmq_member: "{{ __rabbitmq_access }}"
  run_once: true
  any_errors_fatal: true

# The guard checks that all queues keep quorum without this member.
- name: Stop RabbitMQ on the host being removed
  holdfast.platform.member:
    service: rabbitmq
    units: "{{ __rabbitmq_units }}"
    state: stopped
    guard: "{{ __rabbitmq_guard }}"
  when: inventory_hostname == rabbitmq_remove_member

- name: Remove the member from the cluster
  holdfast.platform.rabbitmq_member:
    state: absent
    name: "{{ rabbitmq_remove_member }}"
  module_defaults:
    holdfast.platform.rabbitmq_member: "{{ __rabbitmq_access }}"
  run_once: true
  register: __rabbitmq_removal

- name: Check that the member name is known
  ansible.builtin.assert:
    that: __rabbitmq_removal.changed or rabbitmq_remove_member in __rabbitmq_nodes
    fail_msg: >-
      rabbitmq_remove_member is {{ rabbitmq_remove_member }}, which is in neither the inventory nor the cluster; nothing was changed. Known members:
      {{ __rabbitmq_nodes | sort | join(', ') }}
    quiet: true
  run_once: true

- name: Delete the removed member's data
  ansible.builtin.file:
    path: "{{ __rabbitmq_data }}"
    state: absent
  when: [inventory_hostname == rabbitmq_remove_member, rabbitmq_remove_data | bool]

- name: Record the result of the removal
  ansible.builtin.set_fact:
    recorded_metrics: # noqa: var-naming[no-role-prefix]
      member: "{{ rabbitmq_remove_member }}"
      members: "{{ __rabbitmq_removal.members | join(', ') }}"
  run_once: true
