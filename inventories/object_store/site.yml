---
# Object store lab: a member in each of three zones, an application host and a spare. See docs/site.md.
plugin: holdfast.platform.site
name: objects
domain: objects.internal
lab: true
network: 10.86.0.0/16
admin: [10.86.1.1, 10.86.2.1, 10.86.3.1]      # the zone gateways, which are the lab machine
backups: false
zones:
  a: {cidr: 10.86.1.0/24}
  b: {cidr: 10.86.2.0/24}
  c: {cidr: 10.86.3.0/24}
pools:
  data:
    tier: data
    services: [etcd, postgresql, object_store]
    generate: {zones: [a, b, c], per_zone: 1, first: 11}        # data-a1 is 10.86.1.11
  app:
    tier: app
    generate: {zones: [c], per_zone: 1, first: 101}             # app-c1 is 10.86.3.101
  spare:                                                        # empty: to replace a member
    tier: data
    generate: {zones: [b], per_zone: 1, first: 31}
