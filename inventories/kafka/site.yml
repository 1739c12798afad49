---
# Kafka lab: a broker and controller in each of three zones, an application host and a spare. See docs/site.md.
plugin: holdfast.platform.site
name: kafka
domain: kafka.internal
lab: true
network: 10.90.0.0/16
admin: [10.90.1.1, 10.90.2.1, 10.90.3.1]      # the zone gateways, which are the lab machine
zones:
  a: {cidr: 10.90.1.0/24}
  b: {cidr: 10.90.2.0/24}
  c: {cidr: 10.90.3.0/24}
pools:
  data:
    tier: data
    services: [etcd, kafka]
    generate: {zones: [a, b, c], per_zone: 1, first: 11}        # data-a1 is 10.90.1.11
  app:
    tier: app
    services: [backup_store, prometheus]
    generate: {zones: [c], per_zone: 1, first: 101}             # app-c1 is 10.90.3.101
  spare:                                                        # empty: to replace a member
    tier: data
    generate: {zones: [b], per_zone: 1, first: 31}
