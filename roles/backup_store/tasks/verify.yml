---
- name: Check the backup store
  holdfast.platform.host_health:
    units: "{{ __backup_store_units }}"
    checks: "{{ __backup_store_checks }}"
