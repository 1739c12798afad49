---
- name: Check the cluster and the backups
  block:
    - name: Check the quorum and the partitions
      holdfast.platform.kafka_member:
        state: healthy
        guard: "{{ __kafka_guard }}"
      run_once: true

    - name: Check the units
      holdfast.platform.host_health:
        units: "{{ __kafka_units }}"

    - name: Check the pair of sites
      holdfast.platform.kafka_standby:
        step: verify
      module_defaults:
        holdfast.platform.kafka_standby: "{{ __kafka_pair if __kafka_paired else {} }}"
      when: __kafka_paired and inventory_hostname == __kafka_first_broker
  always:
    - name: Check the backups
      holdfast.platform.restic:
        settings: "{{ __kafka_backup }}"
        operation: verify
      when: __kafka_repositories | length > 0
      run_once: true
