---
# Elasticsearch lab: a member in each of three zones, and an application host. See docs/site.md.
plugin: holdfast.platform.site
name: search
domain: search.internal
lab: true
backups: false
network: 10.76.0.0/16
admin: [10.76.1.1, 10.76.2.1, 10.76.3.1]      # the zone gateways, which are the lab machine
zones:
  a: {cidr: 10.76.1.0/24}
  b: {cidr: 10.76.2.0/24}
  c: {cidr: 10.76.3.0/24}
pools:
  data:
    tier: data
    services: [etcd, elasticsearch, logs]
    generate: {zones: [a, b, c], per_zone: 1, first: 11}        # data-a1 is 10.76.1.11
  app:
    tier: app
    services: [nginx, jaeger]
    generate: {zones: [c], per_zone: 1, first: 101}             # app-c1 is 10.76.3.101
