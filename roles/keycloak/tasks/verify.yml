---
- name: Check the cluster
  holdfast.platform.keycloak_health:
    management: "{{ __keycloak_management }}"
  module_defaults:
    holdfast.platform.keycloak_health: "{{ __keycloak_access }}"
  run_once: true
