---
# The leader takes the backup; the others do nothing.
- name: Back up the etcd cluster
  ansible.builtin.import_role:
    name: holdfast.platform._common
    tasks_from: backup_metrics.yml
  vars:
    backup_metrics_service: etcd
    backup_metrics_keys: [revision, keys]
