---
- name: Restore each index of the latest snapshot to a hidden index
  holdfast.platform.elasticsearch_drill:
    repositories: "{{ __elasticsearch_backup_repositories }}"
    timeout: "{{ drill_timeout | default(omit, true) }}"
  module_defaults:
    holdfast.platform.elasticsearch_drill: "{{ __elasticsearch_access }}"
  when: inventory_hostname == ansible_play_hosts | first
  register: __elasticsearch_drill

- name: Record the drill results
  ansible.builtin.import_role:
    name: holdfast.platform._common
    tasks_from: drill_metrics.yml
  vars:
    drill_metrics_result: "{{ __elasticsearch_drill }}"
