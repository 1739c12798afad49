---
# Hosts that run both the databases' etcd and a Kubernetes control plane, with the site's own network plugin. See docs/site.md.
plugin: holdfast.platform.site
name: shared
domain: shared.internal
lab: true
network: 10.79.0.0/16
admin: [10.79.1.1, 10.79.2.1, 10.79.3.1]      # the zone gateways, which are the lab machine
zones:
  a: {cidr: 10.79.1.0/24}
  b: {cidr: 10.79.2.0/24}
  c: {cidr: 10.79.3.0/24}
ports:
  etcd: {client: 12379, peer: 12380}          # the etcd of Kubernetes uses the default ports
pools:
  control:
    tier: data
    services: [etcd, kubernetes_node, kubernetes, kubernetes_content]
    generate: {zones: [a, b, c], per_zone: 1, first: 11}        # control-a1 is 10.79.1.11
  application:
    tier: app
    services: [kubernetes_node, kubernetes_worker]
    generate: {zones: [a, b], per_zone: 1, first: 21}           # application-a1 is 10.79.1.21
  backup:
    tier: ops
    services: [backup_store]
    generate: {zones: [a, b], per_zone: 1, first: 51}           # backup-a1 is 10.79.1.51
