---
- name: Run all Elasticsearch checks
  block:
    # Index a document on each member and search for it on another. One host runs the check for all.
    - name: Check the cluster
      holdfast.platform.elasticsearch_health:
      module_defaults:
        holdfast.platform.elasticsearch_health: "{{ __elasticsearch_access }}"
      run_once: true
  always:
    - name: Check the snapshots
      holdfast.platform.elasticsearch_snapshot:
        operation: verify
      module_defaults:
        holdfast.platform.elasticsearch_snapshot: "{{ __elasticsearch_snapshot_args }}"
      when: __elasticsearch_backups
      run_once: true
