---
# Only the leader takes the snapshot.
- name: Back up the cluster
  ansible.builtin.import_role:
    name: holdfast.platform._common
    tasks_from: backup_metrics.yml
  vars:
    backup_metrics_service: consul
    backup_metrics_keys: [index, keys]
