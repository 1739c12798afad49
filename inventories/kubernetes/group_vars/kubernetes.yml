---
# Lab hosts share a few cores. Longer timeouts keep a member that waits for CPU from being considered failed.
kubernetes_etcd_heartbeat_interval: 250
kubernetes_etcd_election_timeout: 2500
kubernetes_etcd_quota_backend_bytes: 1073741824

# Allow cgroup v1 on the lab machine. The kubelet is configured to allow it too.
kubernetes_ignored_checks: [SystemVerification]
