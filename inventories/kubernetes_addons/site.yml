---
# cert-manager and External Secrets with Vault, and Velero with the object store. See docs/services/kubernetes_addons.md.
plugin: holdfast.platform.site
name: addons
domain: addons.internal
lab: true
network: 10.84.0.0/16
admin: [10.84.1.1, 10.84.2.1, 10.84.3.1]      # the zone gateways, which are the lab machine
zones:
  a: {cidr: 10.84.1.0/24}
  b: {cidr: 10.84.2.0/24}
  c: {cidr: 10.84.3.0/24}
pools:                                                          # the object store needs a member in each zone
  control:
    tier: app
    services: [kubernetes_node, kubernetes, kubernetes_content, kubernetes_apps, velero, object_store]
    generate: {zones: [a], per_zone: 1, first: 11}              # control-a1 is 10.84.1.11
  application:
    tier: app
    services: [kubernetes_node, kubernetes_worker, object_store]
    generate: {zones: [b], per_zone: 1, first: 21}              # application-b1 is 10.84.2.21
  data:
    tier: data
    services: [etcd, postgresql, vault]
    generate: {zones: [a], per_zone: 1, first: 31}              # data-a1 is 10.84.1.31
  watch:
    tier: ops
    services: [registry, prometheus, backup_store, object_store]
    generate: {zones: [c], per_zone: 1, first: 41}              # watch-c1 is 10.84.3.41
