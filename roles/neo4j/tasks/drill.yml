---
- name: Restore the latest backup to a temporary server and check the data
  holdfast.platform.neo4j_drill:
    timeout: "{{ drill_timeout | default(omit, true) }}"
  register: __neo4j_drill

- name: Record the drill results
  ansible.builtin.import_role:
    name: holdfast.platform._common
    tasks_from: drill_metrics.yml
  vars:
    drill_metrics_result: "{{ __neo4j_drill }}"
