---
# Only the active controller takes the backup.
- name: Back up the topics, ACLs, quotas and offsets
  ansible.builtin.import_role:
    name: holdfast.platform._common
    tasks_from: backup_metrics.yml
  vars:
    backup_metrics_service: kafka
    backup_metrics_keys: [topics, acls, quotas, groups]
