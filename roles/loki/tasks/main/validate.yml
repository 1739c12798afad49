---
- name: Check that shared log storage is configured
  ansible.builtin.assert:
    that: loki_storage | length == 1
    fail_msg: >-
      loki_storage must define exactly one storage backend that all members share, such as
      {filesystem: {chunks_directory: /srv/logs, rules_directory: /srv/logs/rules}}
    quiet: true

- name: Check that the version is supported
  ansible.builtin.assert:
    that:
      - loki_version is not float
      - __loki_pin is match('3([.][0-9]+){0,2}$')
      - __loki_pin == '3' or __loki_pin is version(__loki_oldest, '>=')
    fail_msg: 'loki_version: write a quoted version or series of Loki 3, such as "3.7.6" or "3.7"; {{ __loki_oldest }} is the oldest supported version'
    quiet: true
  any_errors_fatal: true

- name: Check that the bucket is in the site's object store
  ansible.builtin.assert:
    that: [loki_storage.object_store is string, "lookup('holdfast.platform.hosts', 'object_store') | length > 0"]
    fail_msg: "loki_storage.object_store: must be the name of a bucket, and the site needs the service object_store"
    quiet: true
  when: "'object_store' in loki_storage"
