---
# Rolling upgrade to the latest packages: a backup first, then the replicas, then the primary. An interrupted upgrade resumes when rerun.
- name: Check that the cluster is healthy
  holdfast.platform.redis_health:
  module_defaults:
    holdfast.platform.redis_health: "{{ __redis_access }}"
  run_once: true

- name: Upgrade one member at a time
  module_defaults:
    holdfast.platform.upgrade:
      service: redis
      packages: "{{ __redis_package_units }}"
      units: "{{ __redis_units }}"
      guard: "{{ __redis_guard }}"
  block:
    - name: Download the pending packages
      holdfast.platform.upgrade:
        state: fetched
      any_errors_fatal: true # otherwise the other members would continue, and the cluster would run two versions
      register: __redis_pending

    # An older version cannot read the data files of a newer one, so the only rollback is a restore.
    - name: Back up the cluster before the upgrade
      ansible.builtin.include_tasks: backup.yml
      when: [__redis_backups, __redis_newer | length > 0]
      vars:
        __redis_newer: "{{ ansible_play_hosts | map('extract', hostvars, ['__redis_pending', 'packages']) | select('defined') | flatten }}"

    - name: Upgrade the replicas, then the primary
      ansible.builtin.import_role:
        name: holdfast.platform._common
        tasks_from: upgraded.yml
      vars:
        upgraded_leads: "{{ __redis_pending.leads }}"
        upgraded_members: "{{ redis_members | map(attribute='name') }}"

- name: Rebalance the primaries across zones
  holdfast.platform.redis_shards:
  module_defaults:
    holdfast.platform.redis_shards: "{{ __redis_cluster_access }}"
  when: __redis_shards
  run_once: true
