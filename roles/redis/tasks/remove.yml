---
- name: Continue with the reachable members only
  ansible.builtin.import_role:
    name: holdfast.platform._common
    tasks_from: prepare_removal.yml
  vars: {removal_variable: redis_remove_member}

# A primary switches over first.
- name: Stop the member to be removed
  holdfast.platform.member:
    service: redis
    units: "{{ __redis_units }}"
    state: stopped
    guard: "{{ __redis_guard }}"
  when: inventory_hostname == redis_remove_member

- name: Remove the member from the other Sentinels
  holdfast.platform.redis_forget:
    name: "{{ redis_remove_member }}"
  module_defaults:
    holdfast.platform.redis_forget: "{{ __redis_cluster_access }}"
  when: not __redis_shards
  run_once: true
  register: __redis_sentinel_removal

- name: Remove the member from the other Redis Cluster nodes
  holdfast.platform.redis_shards:
    state: forgotten
    name: "{{ redis_remove_member }}"
  module_defaults:
    holdfast.platform.redis_shards: "{{ __redis_cluster_access }}"
  when: __redis_shards
  run_once: true
  register: __redis_shard_removal

- name: Check that the removed name was a member
  ansible.builtin.assert:
    that: __redis_removal.changed or redis_remove_member in __redis_names
    fail_msg: >-
      redis_remove_member is {{ redis_remove_member }}, which is
      {{ 'not in the inventory' if __redis_shards else 'unknown to both the inventory and the Sentinels' }}; nothing was changed.
      Known members: {{ __redis_names | sort | join(', ') }}{{ '. Redis Cluster identifies nodes by address, so keep a host in the inventory
      until it is removed' if __redis_shards else '' }}
    quiet: true
  run_once: true
  vars: &left
    __redis_removal: "{{ __redis_shard_removal if __redis_shards else __redis_sentinel_removal }}"

- name: Delete the removed member's data
  ansible.builtin.file:
    path: "{{ item }}"
    state: absent
  loop: ["{{ __redis_data }}", "{{ __redis_sentinel_data }}"]
  when: [inventory_hostname == redis_remove_member, redis_remove_data | bool]

- name: Record the removal in the audit log
  ansible.builtin.set_fact:
    recorded_metrics: # noqa: var-naming[no-role-prefix]
      member: "{{ redis_remove_member }}"
      leader: "{{ __redis_removal.leader | default(__redis_removal.primaries | default({}) | join(', ')) }}"
      members: "{{ __redis_removal.members | join(', ') }}"
  run_once: true
  vars: *left
