---
# The last backups of a restored site are as old as the outage, or it interrupted them.
- name: Check the storage locations and the latest backups
  holdfast.platform.velero:
    operation: verify
  when: site_restore_planned is not defined
  run_once: true
