---
- name: Validate the members, topics and users
  ansible.builtin.assert:
    that: lookup('holdfast.platform.kafka', 'valid', __kafka_site)
    quiet: true
  run_once: true
  any_errors_fatal: true

# A member with data keeps its version until an upgrade.
- name: Install the archive
  holdfast.platform.artifact:
    hold: {kafka: /var/lib/kafka/data/meta.properties}
  module_defaults:
    holdfast.platform.artifact: "{{ __kafka_artifact }}"

- name: Unpack the archive and inspect the storage
  holdfast.platform.kafka_member:
    state: installed
    guard: "{{ __kafka_guard }}"
  register: __kafka_installed

- name: Install the packages
  holdfast.platform.packages:
    names: "{{ __kafka_packages }}"
    users: [kafka]
  when: not __kafka_installed.runnable

- name: Issue the certificate
  holdfast.platform.certificate:
    service: kafka
    effects: {kafka.service: restart}

- name: Apply the configuration
  holdfast.platform.bundle:
    name: kafka
    files: "{{ __kafka_files | combine(__kafka_code) }}"
    directories: "{{ __kafka_directories }}"
  register: __kafka_bundle

- name: Bootstrap the cluster, or add the empty members
  ansible.builtin.include_tasks: main/join.yml
  when: __kafka_clusters.values() | reject | list | length > 0 and not ansible_check_mode

- name: Start or restart the server
  holdfast.platform.member:
    service: kafka
    units: "{{ __kafka_units }}"
    effects: "{{ __kafka_bundle.effects }}"
    bundles: [kafka]
    rollback: "{{ __kafka_bundle.rollback }}"
    guard: "{{ __kafka_guard }}"
    timeout: "{{ __kafka_timeout }}"
  when: __kafka_installed.cluster | length > 0 or ansible_check_mode

- name: Apply the topics and users
  ansible.builtin.import_tasks: main/state.yml

- name: Move partitions to new brokers
  holdfast.platform.kafka_member:
    state: balanced
  module_defaults:
    holdfast.platform.kafka_member: "{{ __kafka_moves }}"
  when: __kafka_site.kafka_brokers | length > 3 and not ansible_check_mode
  run_once: true
