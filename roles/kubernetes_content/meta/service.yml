---
# Service descriptor for the add-ons and namespaces of a Kubernetes cluster.
tier: app
kind: stateless
after: [kubernetes_worker]
reads: [kubernetes/metrics]
types:
  kubernetes_content_dns_cache: {type: duration, unit: s}
  kubernetes_content_nodes_timeout: {type: duration, unit: s}
  kubernetes_content_timeout: {type: duration, unit: s}
units: []
operations: [main, verify]
follows: [kubernetes]    # kube-proxy must match the cluster version
