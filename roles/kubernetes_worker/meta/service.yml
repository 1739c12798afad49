---
# What the rest of the house knows of nodes that are no control planes. What runs on them is kubernetes_node's.
title: Kubernetes workers
tier: app
kind: stateless
after: [kubernetes]
reads: [kubernetes/ca]
data: [/etc/kubernetes/kubelet.conf]
units: []
verbs: [main, verify, rotate]
