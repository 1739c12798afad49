---
# Only the primary takes the backup. In a Redis Cluster, the primary of slot 0 backs up all shards.
- name: Back up the cluster
  ansible.builtin.import_role:
    name: holdfast.platform._common
    tasks_from: copied.yml
  vars:
    copied_service: redis
    copied_figures: [keys]
