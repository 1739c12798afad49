---
# Runs on one control plane node, alongside the live cluster.
- name: Select the latest backup
  holdfast.platform.restic:
    settings: "{{ __kubernetes_settings }}"
    operation: select
  when: inventory_hostname == ansible_play_hosts | first
  register: __kubernetes_latest

- name: Start the backup in isolation and compare it with the cluster
  holdfast.platform.kubernetes_drill:
    backup: "{{ __kubernetes_latest.chosen }}"
  when: __kubernetes_latest.chosen is defined
  register: __kubernetes_drill

- name: Record the drill results
  ansible.builtin.import_role:
    name: holdfast.platform._common
    tasks_from: drill_metrics.yml
  vars:
    drill_metrics_result: "{{ __kubernetes_drill }}"
