---
- name: Restore the latest backup to a temporary server and check the data
  holdfast.platform.vault_drill:
    timeout: "{{ drill_timeout | default(900, true) }}"
  module_defaults:
    holdfast.platform.vault_drill: "{{ __vault_access }}"
  when: inventory_hostname == ansible_play_hosts | first
  register: __vault_drill

- name: Record the drill results
  ansible.builtin.import_role:
    name: holdfast.platform._common
    tasks_from: drill_metrics.yml
  vars:
    drill_metrics_result: "{{ __vault_drill }}"
