---
# The backup is downloaded, verified and staged while the members are running; then all members switch at once. An interrupted
# restore starts over when rerun.
- name: Check that all members are part of this run
  ansible.builtin.assert:
    that: __redis_absent | length == 0
    fail_msg: >-
      {{ __redis_absent | join(', ') }} is not part of this run. A restore must run on all members at once: make the missing members available,
      or remove them from the inventory.
    quiet: true
  vars:
    __redis_absent: "{{ __redis_names | difference(ansible_play_hosts) }}"
  run_once: true
  any_errors_fatal: true

- name: Select the backup
  holdfast.platform.restic:
    settings: "{{ __redis_backup }}/settings.json"
    operation: select
    backup: "{{ redis_restore_time }}"
  run_once: true
  any_errors_fatal: true
  register: __redis_selected

# The primary in the Sentinels' files remains the primary after the restore. If no host has such a file, the first member is used.
- name: Look up the primary that the Sentinels monitor
  holdfast.platform.redis_member:
    reinitialize: true
  module_defaults:
    holdfast.platform.redis_member: "{{ __redis_member_access }}"
  check_mode: true
  when: not __redis_shards
  run_once: true
  any_errors_fatal: true
  register: __redis_monitored

- name: Record the start time
  ansible.builtin.set_fact:
    __redis_start_time: "{{ now(utc=true).timestamp() }}"
    __redis_token: "{{ now(utc=true).strftime('%Y%m%dT%H%M%S') }}"
  run_once: true

- name: Restore the cluster
  module_defaults:
    holdfast.platform.redis_restore:
      settings: "{{ __redis_backup }}/settings.json"
      backup: "{{ __redis_selected.chosen }}"
      data_dir: "{{ __redis_data }}"
      address: "{{ __redis_addresses[inventory_hostname] }}"
      primary: "{{ __redis_addresses[inventory_hostname if __redis_shards else __redis_monitored.candidate] }}"
      token: "{{ __redis_token }}"
      ca: "{{ __redis_access.ca }}"
      user: "{{ __redis_access.user }}"
      passwords: "{{ __redis_access.passwords }}"
      units: "{{ ([] if __redis_shards else [__redis_sentinel_unit]) + [__redis_unit] }}"
    holdfast.platform.redis_member: "{{ __redis_member_access }}"
    holdfast.platform.redis_shards: "{{ __redis_cluster_access }}"
    holdfast.platform.redis_state: "{{ __redis_member_access }}"
    # All members start from stopped, with their current files.
    holdfast.platform.member:
      service: redis
      units: "{{ __redis_units }}"
      effects: "{{ dict(__redis_units | product(['none'])) }}"
      bundles: [redis]
      restoring: true
  any_errors_fatal: true
  block:
    # A Redis Cluster is restored as a new cluster. The backup and the zones determine the primaries, regardless of their previous roles.
    - name: Plan the role of each member
      holdfast.platform.redis_restore:
        state: planned
        members: "{{ __redis_addresses }}"
        zones: "{{ __redis_zones if __redis_shards else {} }}"
        replicas: "{{ redis_cluster_replicas }}"
        bus: "{{ redis_bus_port }}"
      run_once: true
      register: __redis_planned

    - name: Run the preflight checks and stage the restored data
      holdfast.platform.redis_restore:
        state: prepared
        file: "{{ __redis_planned.plan[inventory_hostname].file }}"
        size: "{{ __redis_planned.plan[inventory_hostname].size }}"
        nodes: "{{ __redis_planned.plan[inventory_hostname].nodes }}"
      register: __redis_prepared

    # New hosts have neither an ACL file nor a Sentinel configuration.
    - name: Write the initial files of the members
      holdfast.platform.redis_member:
        reinitialize: true
        primary: "{{ __redis_planned.leaders | first }}"
        directories: {server: "{{ __redis_prepared.place }}", sentinel: "{{ __redis_sentinel_data }}"}
      when: not ansible_check_mode

    - name: Record the start of the outage
      ansible.builtin.set_fact:
        __redis_outage_start: "{{ now(utc=true).timestamp() }}"
      run_once: true

    - name: Swap the data of all members
      holdfast.platform.redis_restore:
        state: swapped

    # Start the primary before its replicas, and before the Sentinels can mark it as down.
    - name: Start the primary
      holdfast.platform.member:
        units: ["{{ __redis_unit }}"]
      when: inventory_hostname in __redis_planned.leaders

    # Check before any replica syncs from the primary.
    - name: Verify that all keys of the backup were loaded
      holdfast.platform.redis_restore:
        state: counted
        count: "{{ __redis_prepared.count }}"
      when: inventory_hostname in __redis_planned.leaders and not ansible_check_mode

    - name: Start all members
      holdfast.platform.member:

    - name: Wait until the shards are healthy
      holdfast.platform.redis_shards:
      when: __redis_shards and not ansible_check_mode
      run_once: true

    - name: Reconcile users, settings and the Sentinels
      holdfast.platform.redis_state:
        settings: "{{ __redis_dynamic }}"
      when: not ansible_check_mode

- name: Record the restore in the audit log
  ansible.builtin.set_fact:
    recorded_metrics: # noqa: var-naming[no-role-prefix]
      copy: "{{ __redis_selected.chosen.id[:8] }}"
      repository: "{{ __redis_selected.chosen.repository }}"
      rpo_seconds: "{{ (__redis_outage_start | float - __redis_selected.chosen.time) | round(1) }}"
      seconds: "{{ (now(utc=true).timestamp() - __redis_start_time | float) | round(1) }}"
      outage_seconds: "{{ (now(utc=true).timestamp() - __redis_outage_start | float) | round(1) }}"
      keys: "{{ ansible_play_hosts | map('extract', hostvars, ['__redis_prepared', 'count']) | select('defined') | sum }}"
      bytes: "{{ __redis_planned.statistics.bytes | default('') }}"
  run_once: true

- name: Show the restore summary
  ansible.builtin.debug:
    var: recorded_metrics
  run_once: true
