---
# Every check runs, even if an earlier one fails.
- name: Run all checks
  block:
    - name: Check the etcd members
      holdfast.platform.etcd_health:
        members: "{{ __kubernetes_etcd_members }}"
        quota: "{{ kubernetes_etcd_quota_backend_bytes }}"
      module_defaults:
        group/holdfast.platform.etcd: "{{ __kubernetes_access }}"
  always:
    - name: Check the control plane and the backups
      block:
        - name: Check the control plane
          holdfast.platform.host_health:
            checks: "{{ __kubernetes_checks }}"
      always:
        # All control plane nodes share the repositories, so one check is enough.
        - name: Check the backups
          holdfast.platform.restic:
            settings: "{{ __kubernetes_settings }}"
            operation: verify
          when: __kubernetes_backups
          run_once: true
