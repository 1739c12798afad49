---
# The timer would not run until the next full hour.
- name: Take a snapshot in repositories that have none
  holdfast.platform.elasticsearch_snapshot:
    operation: initial_backup
  module_defaults:
    holdfast.platform.elasticsearch_snapshot: "{{ __elasticsearch_snapshot_args }}"
  run_once: true
