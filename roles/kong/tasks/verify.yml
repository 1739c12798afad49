---
- name: Check that Kong is ready
  holdfast.platform.host_health:
    units: ["{{ __kong_unit }}"]
    urls:
      - url: "{{ __kong_ready }}"
        ca: "{{ __kong_pki }}/ca.crt"
        failure_message: >-
          {{ 'Kong has no configuration loaded, or its database is unreachable' if __kong_has_database else 'Kong has no configuration loaded' }}

- name: Verify the configuration and the upstreams
  holdfast.platform.kong_config:
    state: verified
  module_defaults:
    holdfast.platform.kong_config: "{{ __kong_admin }}"
