---
# The backups are checked even if the cluster check fails.
- name: Check the cluster and the backups
  run_once: true
  block:
    - name: Check the cluster
      holdfast.platform.vault_health:
      module_defaults:
        holdfast.platform.vault_health: "{{ __vault_access }}"
  always:
    - name: Check the backups
      holdfast.platform.restic:
        settings: "{{ __vault_backup }}"
        operation: verify
      when: __vault_backups
