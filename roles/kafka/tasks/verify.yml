---
- name: Check the quorum and the partitions
  holdfast.platform.kafka_member:
    state: healthy
    guard: "{{ __kafka_guard }}"
  run_once: true

- name: Check the units
  holdfast.platform.host_health:
    units: "{{ __kafka_units }}"
