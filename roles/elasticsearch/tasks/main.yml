---
- name: Validate the Elasticsearch variables
  ansible.builtin.import_tasks: main/validate.yml

- name: Check the host requirements and pin the version
  holdfast.platform.packages:
    names: "{{ __elasticsearch_packages }}"
    before: "{{ __elasticsearch_before_packages }}"
    repository: "{{ __elasticsearch_repository }}"
    pins: {elasticsearch: "{{ __elasticsearch_pin }}"}
    requires: "{{ __elasticsearch_requires }}"
    defer: true
  register: __elasticsearch_host

- name: Install the missing packages
  ansible.builtin.include_tasks: main/install.yml
  when: __elasticsearch_host.missing | length > 0

# Elasticsearch reloads these files automatically. The exporter reads the CA only at startup.
- name: Issue the certificates
  holdfast.platform.certificate:
    service: elasticsearch
    directory: "{{ __elasticsearch_pki }}"
    trust_effects: "{{ {__elasticsearch_exporter: 'restart'} if __elasticsearch_exported else {} }}"

- name: Configure Elasticsearch
  ansible.builtin.import_tasks: main/configure.yml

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
