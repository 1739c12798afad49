---
# The standby of a lab with two sites. See docs/operations/standby.md.
plugin: holdfast.platform.site
name: south
domain: lab.internal
standby_of: north
lab: true
network: 10.77.0.0/16
admin: [10.77.4.1, 10.77.5.1, 10.77.6.1]      # the zone gateways, which are the lab machine
zones:
  d: {cidr: 10.77.4.0/24}
  e: {cidr: 10.77.5.0/24}
  f: {cidr: 10.77.6.0/24}
pools:
  data:
    tier: data
    services: [etcd, postgresql, redis]
    generate: {zones: [d, e, f], per_zone: 1, first: 11}        # data-d1 is 10.77.4.11
  app:
    tier: app
    services: [backup_store, consul, rabbitmq, elasticsearch]   # one member each, to keep two sites small
    generate: {zones: [f], per_zone: 1, first: 101}             # app-f1 is 10.77.6.101
