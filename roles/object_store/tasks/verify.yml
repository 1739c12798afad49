---
- name: Check the cluster
  holdfast.platform.object_store_health:
  module_defaults:
    holdfast.platform.object_store_health: "{{ __object_store_admin_access }}"
  run_once: true

- name: Check the maintenance timers
  holdfast.platform.host_health:
    units: "{{ __object_store_units }}"
