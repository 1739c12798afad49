---
- name: Continue with the reachable members only
  ansible.builtin.import_role:
    name: holdfast.platform._common
    tasks_from: prepare_removal.yml
  vars: {removal_variable: kafka_remove_member}

- name: Remove the member
  any_errors_fatal: true
  module_defaults:
    holdfast.platform.kafka_member: "{{ __kafka_moves | combine({'name': kafka_remove_member}) }}"
  block:
    - name: Check that the member is in the inventory
      ansible.builtin.assert:
        that: kafka_remove_member in __kafka_servers
        fail_msg: >-
          kafka_remove_member is {{ kafka_remove_member }}, but the members are {{ __kafka_servers | join(', ') }}; nothing was changed. Remove a
          member from the cluster before you delete it from the inventory
        quiet: true
      run_once: true

    - name: Move the member's partitions to the other brokers
      holdfast.platform.kafka_member:
        state: evacuated
      run_once: true

    - name: Stop the server on the removed member
      holdfast.platform.member:
        service: kafka
        units: "{{ __kafka_units }}"
        state: stopped
        guard: "{{ __kafka_guard }}"
        timeout: "{{ __kafka_timeout }}"
      when: inventory_hostname == kafka_remove_member

    - name: Delete the removed member's metrics
      ansible.builtin.file:
        path: /var/lib/holdfast/kafka/metrics
        state: absent
      when: inventory_hostname == kafka_remove_member

    - name: Remove the member from the quorum and the brokers
      holdfast.platform.kafka_member:
        state: absent
      run_once: true

- name: Record the removal
  ansible.builtin.set_fact:
    recorded_metrics: # noqa: var-naming[no-role-prefix]
      member: "{{ kafka_remove_member }}"
  run_once: true
