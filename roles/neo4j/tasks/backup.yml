---
- name: Back up the graph
  ansible.builtin.import_role:
    name: holdfast.platform._common
    tasks_from: backup_metrics.yml
  vars:
    backup_metrics_service: neo4j
    backup_metrics_keys: []
