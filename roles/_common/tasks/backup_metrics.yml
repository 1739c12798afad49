---
# The responsible member backs up the cluster; the others do nothing.
- name: Back up the cluster to its repositories
  holdfast.platform.restic:
    settings: "/etc/holdfast/backup/{{ backup_metrics_service }}/settings.json"
    operation: backup
  any_errors_fatal: true
  register: __common_backup

- name: Check that a backup was taken
  ansible.builtin.assert:
    that: __common_backups | length > 0
    fail_msg: no backup was taken because no member in this run is the leader; rerun for all members (without --limit)
    quiet: true
  when: not ansible_check_mode
  run_once: true
  vars: &backups
    __common_backups: >-
      {{ ansible_play_hosts | map('extract', hostvars, '__common_backup') | select('defined') | selectattr('repositories') }}

- name: Record the backup statistics
  ansible.builtin.set_fact:
    recorded_metrics: "{{ __common_statistics | combine(__common_service_statistics) }}" # noqa: var-naming[no-role-prefix]
  when: not ansible_check_mode
  run_once: true
  vars:
    <<: *backups
    __common_statistics:
      repositories: "{{ __common_backups[0].repositories | join(', ') }}"
      copies: "{{ __common_backups[0].repositories.values() | map(attribute='id') | map('truncate', 8, true, '') | join(', ') }}"
      seconds: "{{ __common_backups[0].repositories.values() | sum(attribute='seconds') | round(1) }}"
      bytes: "{{ __common_backups[0].bytes }}"
    __common_service_statistics: "{{ dict(backup_metrics_keys | zip(backup_metrics_keys | map('extract', __common_backups[0].statistics))) }}"
