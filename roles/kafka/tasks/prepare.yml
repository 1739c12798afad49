---
- name: Validate the members, topics and users
  ansible.builtin.assert:
    that: lookup('holdfast.platform.kafka', 'valid', __kafka_site)
    quiet: true
  run_once: true
  any_errors_fatal: true

- name: Install the packages
  holdfast.platform.packages:
    names: "{{ __kafka_packages }}"
    users: [kafka]

# A member with data keeps its version until an upgrade.
- name: Install Kafka
  holdfast.platform.artifact:
    hold: {kafka: /var/lib/kafka/data/meta.properties}
  module_defaults:
    holdfast.platform.artifact: "{{ __kafka_artifact }}"
  register: __kafka_installed

- name: Issue the certificate
  holdfast.platform.certificate:
    service: kafka
    effects: "{{ {'kafka.service': 'restart'} | combine({__kafka_mirror_unit: 'restart'} if __kafka_mirrors else {}) }}"

- name: Apply the configuration
  holdfast.platform.bundle:
    name: kafka
    files: >-
      {{ __kafka_files | combine(__kafka_code, __kafka_backup_declared | holdfast.platform.backup_files,
         __kafka_pair_files if __kafka_paired else {}, __kafka_mirror_files if __kafka_mirrors else {}) }}
    directories: "{{ __kafka_directories }}"
  register: __kafka_bundle
