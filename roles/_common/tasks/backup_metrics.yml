---
# The responsible member backs up the cluster; the others do nothing. A member that is down must not prevent the backup.
- name: Back up the cluster to its repositories
  holdfast.platform.restic:
    settings: "/etc/holdfast/backup/{{ backup_metrics_service }}/settings.json"
    operation: backup
  failed_when: false
  register: __common_backup

- name: Check that a backup was taken
  ansible.builtin.assert:
    that: __common_backups | length > 0 or (ansible_check_mode and __common_errors | length == 0)
    fail_msg: >-
      {{ __common_errors | join('; ')
      or 'no backup was taken because no member in this run is the leader; rerun for all members (without --limit)' }}
    quiet: true
  run_once: true
  vars: &backups
    __common_results: "{{ ansible_play_hosts | map('extract', hostvars, '__common_backup') }}"
    __common_backups: "{{ __common_results | selectattr('repositories', 'defined') | selectattr('repositories') }}"
    __common_errors: >-
      {{ ansible_play_hosts | zip(__common_results | map(attribute='msg', default='')) | selectattr('1') | map('join', ': ') }}

- name: Warn about members that could not have taken the backup
  ansible.builtin.debug:
    msg: "{{ __common_errors }}"
  when: __common_errors | length > 0
  run_once: true
  vars: *backups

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
