---
- name: Install and configure Elasticsearch
  ansible.builtin.import_tasks: prepare.yml

# A member without data waits to join a cluster.
- name: Start or restart Elasticsearch
  holdfast.platform.member:
    service: elasticsearch
    units: "{{ __elasticsearch_units }}"
    effects: "{{ __elasticsearch_bundle.effects }}"
    bundles: [elasticsearch]
    rollback: "{{ __elasticsearch_bundle.rollback }}"
    ready: "{{ __elasticsearch_ready }}"
    guard: "{{ __elasticsearch_guard }}"
    timeout: 300

- name: Apply the cluster settings, objects and users
  holdfast.platform.elasticsearch_state:
  module_defaults:
    holdfast.platform.elasticsearch_state: "{{ __elasticsearch_state }}"
  run_once: true
  register: __elasticsearch_cluster

- name: Bootstrap the cluster
  ansible.builtin.include_tasks: main/bootstrap.yml
  when: not __elasticsearch_cluster.formed and not ansible_check_mode

- name: Take the initial snapshot
  ansible.builtin.include_tasks: main/initial_snapshot.yml
  when:
    - __elasticsearch_backups and not __elasticsearch_restoring | default(false) and not ansible_check_mode
    - not __elasticsearch_cluster.formed or __elasticsearch_cluster.steps | select('match', 'add snapshot repository') | length > 0
