---
- name: Take a backup in each repository
  holdfast.platform.velero:
    operation: backup
    timeout: "{{ __velero_timeout }}"
  run_once: true
  register: __velero_backup

- name: Record the backup in the audit log
  ansible.builtin.set_fact:
    recorded_metrics: "{{ __velero_backup.statistics }}" # noqa: var-naming[no-role-prefix]
  when: not ansible_check_mode
  run_once: true
