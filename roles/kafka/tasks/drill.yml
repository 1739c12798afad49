---
- name: Restore the latest backup to a temporary server and check the data
  holdfast.platform.kafka_drill:
    timeout: "{{ drill_timeout | default(omit, true) }}"
  when: inventory_hostname == ansible_play_hosts | first
  register: __kafka_drill

- name: Record the drill results
  ansible.builtin.import_role:
    name: holdfast.platform._common
    tasks_from: drill_metrics.yml
  vars:
    drill_metrics_result: "{{ __kafka_drill }}"
