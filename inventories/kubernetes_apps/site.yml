---
# A cluster as part of a site: behind nginx, with a registry, data services, Prometheus and logs. See docs/services/kubernetes_apps.md.
plugin: holdfast.platform.site
name: apps
domain: apps.internal
lab: true
network: 10.89.0.0/16
admin: [10.89.1.1, 10.89.2.1, 10.89.3.1]      # the zone gateways, which are the lab machine
backups: false
zones:
  a: {cidr: 10.89.1.0/24}
  b: {cidr: 10.89.2.0/24}
  c: {cidr: 10.89.3.0/24}
pools:
  control:                                                      # one, so that the site fits on two cores
    tier: app
    services: [kubernetes_node, kubernetes, kubernetes_content, kubernetes_apps]
    generate: {zones: [c], per_zone: 1, first: 11}              # control-c1 is 10.89.3.11
  application:
    tier: app
    services: [kubernetes_node, kubernetes_worker, kubernetes_gateway]
    generate: {zones: [a, b], per_zone: 1, first: 21}           # application-a1 is 10.89.1.21
  data:
    tier: data
    services: [etcd, postgresql, redis]
    generate: {zones: [a, b, c], per_zone: 1, first: 31}        # data-a1 is 10.89.1.31
  shared:                                                       # one member each, for the same reason
    tier: data
    services: [rabbitmq, elasticsearch, logs]
    generate: {zones: [c], per_zone: 1, first: 51}              # shared-c1 is 10.89.3.51
  edge:
    tier: edge
    services: [nginx, registry, prometheus]
    generate: {zones: [c], per_zone: 1, first: 41}              # edge-c1 is 10.89.3.41
