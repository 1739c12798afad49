---
# Service descriptor for the Kubernetes control plane nodes.
title: Kubernetes control planes
tier: app
kind: quorum
after: [kubernetes_node, registry]       # the pods of a restored cluster pull their images as soon as a node joins
ports:
  api: {number: 6443}
  etcd_client: {number: 2379, fixed: true, closed: true}
  etcd_peer: {number: 2380, fixed: true, closed: true}
flows:
  - {from: [kubernetes_node, pods, admin], to: api}
  - {from: vault, to: api}      # it has the tokens of pods reviewed
  - {from: kubernetes, to: etcd_client}
  - {from: kubernetes, to: etcd_peer}
secrets:
  # The cluster's CAs. Every control plane node has them, and kubeadm issues leaf certificates from them.
  ca: {kind: ca, rotation: dual}
  etcd_ca: {kind: ca, rotation: dual}
  front_proxy_ca: {kind: ca, rotation: dual}
  # Signs service account tokens.
  service_account: {kind: ec_key, lifetime: 365d, rotation: dual}
  # Encrypts Secrets in etcd.
  encryption: {alphabet: base64, length: 32, lifetime: 365d, rotation: dual}
  # Prometheus uses this token to authenticate to API servers and kubelets.
  metrics: {alphabet: bootstrap, rotation: dual}
inputs:
  kubernetes_oidc: {url: str, audiences: list, username: str, groups: str, required: dict, ca: str}
metrics: {port: api, login: {secret: metrics}, ca: ca}
probe: {port: api, path: /readyz}
backup: {method: restic, every: 1h}
logs: {audit: [/var/log/kubernetes/audit/*.log]}
binaries: [etcd]
data: [/etc/kubernetes/kubelet.conf, /etc/kubernetes/pki/ca.key, /var/lib/kubernetes/etcd/member, /var/lib/etcd/member]
types:
  kubernetes_node_monitor_seconds: {type: duration, unit: s}
  kubernetes_etcd_heartbeat_interval: {type: duration, unit: ms}
  kubernetes_etcd_election_timeout: {type: duration, unit: ms}
  kubernetes_etcd_quota_backend_bytes: {type: size, unit: B, min: 1MiB, allow: [0, -1]}
  kubernetes_audit_days: {type: duration, unit: d}
  kubernetes_audit_megabytes: {type: size, unit: MiB}
  kubernetes_certificate_days: {type: duration, unit: d}
  kubernetes_remove_timeout: {type: duration, unit: s}
  kubernetes_backup_keep: {type: map, keys: [last, yearly], values: {type: count, allow: [unlimited, -1]}}
units: []
operations: [main, verify, backup, prepare, restore, rotate, upgrade, remove, drill]
hosts: {upgrade: "kubernetes:kubernetes_worker", remove: "kubernetes:kubernetes_worker"}
