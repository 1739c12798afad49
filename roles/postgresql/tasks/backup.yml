---
- name: Take a full backup to every backup store
  holdfast.platform.postgresql_backup:
    confirm_data_loss: "{{ site_confirm_data_loss | default([]) }}"
  register: __postgresql_backup

- name: Record the results for the audit log
  ansible.builtin.set_fact:
    recorded_metrics: "{{ __postgresql_backups | map(attribute='statistics') | first | default({}) }}"  # noqa: var-naming[no-role-prefix]
  vars:
    __postgresql_backups: >-
      {{ ansible_play_hosts | map('extract', hostvars, '__postgresql_backup') | selectattr('statistics', 'defined') }}
  failed_when: not ansible_check_mode and __postgresql_backups | length == 0
  run_once: true
