---
# Service descriptor for the backups of a Kubernetes cluster's volumes. It runs on control plane nodes; kubernetes_apps installs Velero itself.
title: Velero
tier: app
kind: stateless
after: [kubernetes_apps]
needs: [object_store/velero]
secrets:
  repository: {length: 48, rotation: none}      # encrypts the files; Velero cannot change a repository's password
rpo: 24h
types:
  velero_keep: {type: duration, unit: h, min: 1h}
  velero_timeout: {type: duration, unit: s, min: 1s}
units: []
operations: [main, verify, backup, restore, drill]
