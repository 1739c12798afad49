---
- name: Run all checks and report every problem
  block:
    # Each member acts as a client over TLS: it writes to the primary that the Sentinels report, and reads from every member.
    - name: Check the cluster
      holdfast.platform.redis_health:
      module_defaults:
        holdfast.platform.redis_health: "{{ __redis_access }}"
  always:
    # All members use the same repositories, so one check is enough. The base role monitors each member's timer unit.
    - name: Check the backups
      holdfast.platform.restic:
        settings: "{{ __redis_backup }}/settings.json"
        operation: verify
      when: __redis_backups
      run_once: true
