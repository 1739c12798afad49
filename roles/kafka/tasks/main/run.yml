---
- name: Bootstrap the cluster, or add the empty members
  ansible.builtin.include_tasks: main/join.yml
  when: __kafka_empty | length > 0 and not ansible_check_mode

- name: Start or restart the server
  holdfast.platform.member:
    service: kafka
    units: "{{ __kafka_units }}"
    effects: "{{ __kafka_bundle.effects }}"
    bundles: [kafka]
    rollback: "{{ __kafka_bundle.rollback }}"
    guard: "{{ __kafka_guard }}"
    timeout: "{{ __kafka_timeout }}"
  when: inventory_hostname not in __kafka_empty or ansible_check_mode
  register: __kafka_run

- name: Take this site's role in its pair
  holdfast.platform.kafka_standby:
    step: join
    confirm_data_loss: "{{ site_confirm_data_loss | default([]) }}"
  module_defaults:
    holdfast.platform.kafka_standby: "{{ __kafka_pair if __kafka_paired else {} }}"
  when: __kafka_paired and not (ansible_check_mode and (__kafka_empty or __kafka_bundle.changed))
  run_once: true

- name: Apply the topics and users
  ansible.builtin.import_tasks: main/state.yml

- name: Move partitions to new brokers
  holdfast.platform.kafka_member:
    state: balanced
  module_defaults:
    holdfast.platform.kafka_member: "{{ __kafka_moves }}"
  when: __kafka_site.kafka_brokers | length > 3 and not ansible_check_mode
  run_once: true
