---
- name: Configure the index templates, roles and users in Elasticsearch
  holdfast.platform.elasticsearch_state:
  module_defaults:
    holdfast.platform.elasticsearch_state: "{{ __logs_access | combine(__logs_admin, __logs_state) }}"
  run_once: true

- name: Apply the replica count to existing indices
  holdfast.platform.logs_indices:
    replicas: "{{ __logs_replicas }}"
    keep: "{{ __logs_keep }}"
    zones: "{{ logs_elasticsearch_members | map(attribute='zone', default='') | unique | length }}"
  module_defaults:
    holdfast.platform.logs_indices: "{{ __logs_access | combine(__logs_admin) }}"
  run_once: true

- name: Apply the configuration
  holdfast.platform.bundle:
    name: logs
    defaults: {effect: none}
    files: "{{ dict(__logs_modules | product([{'template': '_module.j2'}])) | combine(__logs_files) }}"
  register: __logs_bundle

- name: Start the log retention timer
  holdfast.platform.member:
    service: logs
    units: ["{{ __logs_timer }}"]
    effects: "{{ __logs_bundle.effects }}"
    bundles: [logs]
