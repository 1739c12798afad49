---
# The backups are checked even if the cluster check fails.
- name: Check the cluster and its backups
  block:
    # A linearizable read needs a leader and a quorum. Every member is queried over TLS, as a client would.
    - name: Check the cluster
      holdfast.platform.etcd_health:
        members: "{{ dict(etcd_members | map(attribute='name') | zip(__etcd_access.endpoints)) }}"
        quota: "{{ etcd_quota_backend_bytes }}"
      module_defaults:
        group/holdfast.platform.etcd: "{{ __etcd_access }}"
  always:
    # One member is enough, because all use the same repositories. The base role monitors each member's timer unit.
    - name: Check the backups
      holdfast.platform.restic:
        settings: "{{ __etcd_backup }}/settings.json"
        operation: verify
      when: __etcd_backups
      run_once: true
