---
- name: Check that logs arrive from all hosts
  holdfast.platform.logs:
    state: verified
    hosts: "{{ lookup('holdfast.platform.hosts', 'site') | map(attribute='name') }}"
  module_defaults:
    holdfast.platform.logs: "{{ __logs_access | combine({'user': __logs_keeper.user, 'password': __logs_keeper.password}) }}"
  when: lookup('holdfast.platform.hosts', 'loki') | length == 0
  run_once: true

- name: Check the retention timer and its last run
  holdfast.platform.host_health:
    units: ["{{ __logs_timer }}"]
