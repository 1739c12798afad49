---
- name: Read the role of the site
  holdfast.platform.postgresql_standby:
    step: inspect
    guard: "{{ __postgresql_guard }}"
  when: __postgresql_paired
  run_once: true
  register: __postgresql_pair
