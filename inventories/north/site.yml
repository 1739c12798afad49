---
# The primary of a lab with two sites. See docs/operations/standby.md.
plugin: holdfast.platform.site
name: north
domain: lab.internal
standby: south
lab: true
network: 10.77.0.0/16
admin: [10.77.1.1, 10.77.2.1, 10.77.3.1]      # the zone gateways, which are the lab machine
zones:
  a: {cidr: 10.77.1.0/24}
  b: {cidr: 10.77.2.0/24}
  c: {cidr: 10.77.3.0/24}
pools:
  data:
    tier: data
    services: [etcd, postgresql, redis]
    generate: {zones: [a, b, c], per_zone: 1, first: 11}        # data-a1 is 10.77.1.11
  app:
    tier: app
    services: [backup_store, consul, rabbitmq, elasticsearch]   # one member each, to keep two sites small
    generate: {zones: [c], per_zone: 1, first: 101}             # app-c1 is 10.77.3.101
