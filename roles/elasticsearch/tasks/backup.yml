---
- name: Take a snapshot in each repository
  holdfast.platform.elasticsearch_snapshot:
    operation: backup
  module_defaults:
    holdfast.platform.elasticsearch_snapshot: "{{ __elasticsearch_snapshot_args }}"
  run_once: true
  any_errors_fatal: true
  register: __elasticsearch_backup_result

- name: Record the backup in the audit log
  ansible.builtin.set_fact:
    recorded_metrics: # noqa: var-naming[no-role-prefix]
      repositories: "{{ __elasticsearch_backup_result.repositories | join(', ') }}"
      copies: "{{ __elasticsearch_backup_result.repositories.values() | map(attribute='id') | join(', ') }}"
      seconds: "{{ __elasticsearch_backup_result.repositories.values() | sum(attribute='seconds') | round(1) }}"
      bytes: "{{ __elasticsearch_backup_result.repositories.values() | map(attribute='bytes') | max }}"
  when: not ansible_check_mode
  run_once: true
