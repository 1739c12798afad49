---
# Kubernetes lab: a control plane node in each of three zones, two workers, and two hosts for backups and metrics. See docs/site.md.
plugin: holdfast.platform.site
name: kubernetes
domain: kubernetes.internal
lab: true
network: 10.78.0.0/16
admin: [10.78.1.1, 10.78.2.1, 10.78.3.1]      # the zone gateways, which are the lab machine
zones:
  a: {cidr: 10.78.1.0/24}
  b: {cidr: 10.78.2.0/24}
  c: {cidr: 10.78.3.0/24}
pools:
  control:
    tier: app
    services: [kubernetes_node, kubernetes, kubernetes_content]
    generate: {zones: [a, b, c], per_zone: 1, first: 11}        # control-a1 is 10.78.1.11
  application:
    tier: app
    services: [kubernetes_node, kubernetes_worker]
    generate: {zones: [a, b], per_zone: 1, first: 21}           # application-a1 is 10.78.1.21
  backup:
    tier: ops
    services: [backup_store, prometheus, alertmanager]
    generate: {zones: [a, b], per_zone: 1, first: 51}           # backup-a1 is 10.78.1.51
