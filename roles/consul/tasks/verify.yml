---
# The backups are checked even if the cluster check fails.
- name: Check the cluster and the backups
  block:
    - name: Check the cluster
      holdfast.platform.consul_health:
      module_defaults:
        holdfast.platform.consul_health: "{{ __consul_access }}"
  always:
    # All servers share the repositories, so one server checks them. The base role monitors each server's timer.
    - name: Check the backups
      holdfast.platform.restic:
        settings: "{{ __consul_backup }}/settings.json"
        operation: verify
      when: __consul_backups
      run_once: true
