---
- name: Check the cluster and its backups
  block:
    # Each member sends a test message through a queue with three replicas.
    - name: Check the cluster
      holdfast.platform.rabbitmq_health:
      module_defaults:
        holdfast.platform.rabbitmq_health: "{{ __rabbitmq_access }}"
  always:
    # The members share the repositories, so one check is enough. The base role monitors each member's backup timer.
    - name: Check the backups
      holdfast.platform.restic:
        settings: "{{ __rabbitmq_backup }}/settings.json"
        operation: verify
      when: __rabbitmq_backups
      run_once: true
