---
# Takes a backup, then upgrades one member at a time, with the leader last. An interrupted upgrade resumes when it is rerun.
- name: Check that the cluster is healthy
  holdfast.platform.etcd_health:
    members: "{{ dict(etcd_members | map(attribute='name') | zip(__etcd_access.endpoints)) }}"
    quota: "{{ etcd_quota_backend_bytes }}"
  module_defaults:
    group/holdfast.platform.etcd: "{{ __etcd_access }}"
  run_once: true

- name: Perform a rolling upgrade
  module_defaults:
    holdfast.platform.upgrade:
      service: etcd
      packages: "{{ __etcd_package_units }}"
      units: "{{ __etcd_units }}"
      guard: "{{ __etcd_guard }}"
  block:
    - name: Download the pending packages
      holdfast.platform.upgrade:
        state: fetched
      register: __etcd_pending

    # A newer version may write data that the older one cannot read, so a backup is the only rollback.
    - name: Back up the cluster before the upgrade
      ansible.builtin.include_tasks: backup.yml
      when: [__etcd_backups, __etcd_newer | length > 0]
      vars:
        __etcd_newer: "{{ ansible_play_hosts | map('extract', hostvars, ['__etcd_pending', 'packages']) | select('defined') | flatten }}"

    - name: Upgrade the followers, then the leader
      ansible.builtin.import_role:
        name: holdfast.platform._common
        tasks_from: upgraded.yml
      vars:
        upgraded_leads: "{{ __etcd_pending.leads }}"
        upgraded_members: "{{ etcd_members | map(attribute='name') }}"
