---
- name: Check the health of the Loki member
  holdfast.platform.host_health:
    units: ["{{ __loki_unit }}"]
    urls: ["{{ __loki_ready | combine({'failure_message': 'Loki is not ready'}) }}"]

- name: Check that logs arrive from all hosts
  holdfast.platform.logs:
    state: verified
    store: loki
    hosts: "{{ lookup('holdfast.platform.hosts', 'site') | map(attribute='name') }}"
  module_defaults:
    holdfast.platform.logs: "{{ __loki_access }}"
  run_once: true

- name: Check that the ring lists no dead member
  holdfast.platform.loki_member:
    state: verified
  module_defaults:
    holdfast.platform.loki_member: "{{ __loki_access }}"
  run_once: true
