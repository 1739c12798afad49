---
- name: Restore the latest backups into a temporary namespace
  holdfast.platform.velero:
    operation: drill
    timeout: "{{ drill_timeout | default(900, true) }}"
  when: inventory_hostname == ansible_play_hosts | first
  register: __velero_drill

- name: Record the drill results
  ansible.builtin.import_role:
    name: holdfast.platform._common
    tasks_from: drill_metrics.yml
  vars:
    drill_metrics_result: "{{ __velero_drill }}"
