---
- name: Check the storage locations and the latest backups
  holdfast.platform.velero:
    operation: verify
  run_once: true
