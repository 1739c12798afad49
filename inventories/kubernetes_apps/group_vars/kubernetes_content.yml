---
# Lab hosts share two cores and one kernel, whose conntrack table belongs to the lab machine.
kubernetes_content_conntrack: {maxPerCore: 0, min: 0, tcpEstablishedTimeout: 0s, tcpCloseWaitTimeout: 0s}
kubernetes_content_metrics_replicas: 0
