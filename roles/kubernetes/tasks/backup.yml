---
# Only the etcd leader takes the backup.
- name: Back up the cluster
  ansible.builtin.import_role:
    name: holdfast.platform._common
    tasks_from: backup_metrics.yml
  vars:
    backup_metrics_service: kubernetes
    backup_metrics_keys: [revision, keys]
