---
- name: Continue with the reachable members only
  ansible.builtin.import_role:
    name: holdfast.platform._common
    tasks_from: prepare_removal.yml
  vars: {removal_variable: etcd_remove_member}

- name: Remove the member from the cluster
  holdfast.platform.etcd_member:
    state: absent
    name: "{{ etcd_remove_member }}"
    peer_url: "{{ __etcd_leaving | holdfast.platform.endpoints(etcd_peer_port) | first | default(omit) }}"
  module_defaults:
    group/holdfast.platform.etcd: >-
      {{ __etcd_access | combine({'endpoints':
         etcd_members | rejectattr('name', 'equalto', etcd_remove_member) | holdfast.platform.endpoints(etcd_client_port)}) }}
  vars:
    __etcd_leaving: "{{ etcd_members | selectattr('name', 'equalto', etcd_remove_member) | list }}"
  run_once: true
  register: __etcd_removal

- name: Check that the member name is known
  ansible.builtin.assert:
    that: __etcd_removal.changed or etcd_remove_member in etcd_members | map(attribute='name')
    fail_msg: >-
      etcd_remove_member is {{ etcd_remove_member }}, which is in neither the inventory nor the cluster; nothing was changed. Known members:
      {{ etcd_members | map(attribute='name') | union(__etcd_removal.members) | sort | join(', ') }}
    quiet: true
  run_once: true

# The host is no longer a member, so no guard is needed.
- name: Stop etcd on the removed host
  holdfast.platform.member:
    service: etcd
    units: "{{ __etcd_units }}"
    state: stopped
  when: inventory_hostname == etcd_remove_member

- name: Delete the removed member's data
  ansible.builtin.file:
    path: "{{ __etcd_data }}"
    state: absent
  when: [inventory_hostname == etcd_remove_member, etcd_remove_data | bool]

- name: Record the result of the removal
  ansible.builtin.set_fact:
    recorded_metrics: # noqa: var-naming[no-role-prefix]
      member: "{{ etcd_remove_member }}"
      leader: "{{ __etcd_removal.leader }}"
      members: "{{ __etcd_removal.members | join(', ') }}"
  run_once: true
