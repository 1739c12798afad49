---
# Allow cgroup v1 on the lab machine. The kubelet is configured to allow it too.
kubernetes_worker_ignored_checks: [SystemVerification]
