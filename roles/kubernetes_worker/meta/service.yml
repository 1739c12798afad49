---
# Service descriptor for Kubernetes worker nodes. Their units belong to kubernetes_node.
title: Kubernetes workers
tier: app
kind: stateless
after: [kubernetes]
reads: [kubernetes/ca]
data: [/etc/kubernetes/kubelet.conf]
units: []
operations: [main, verify, rotate]
