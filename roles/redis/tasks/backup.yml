---
# Only the primary takes the backup. In a Redis Cluster, the primary of slot 0 backs up all shards.
- name: Back up the cluster
  ansible.builtin.import_role:
    name: holdfast.platform._common
    tasks_from: backup_metrics.yml
  vars:
    backup_metrics_service: redis
    backup_metrics_keys: [keys]
