---
# The standby of a Kafka lab with two sites. See docs/operations/standby.md.
plugin: holdfast.platform.site
name: west
domain: kafka.internal
standby_of: kafka_east
lab: true
network: 10.93.0.0/16
admin: [10.93.4.1, 10.93.5.1, 10.93.6.1]      # the zone gateways, which are the lab machine
backups: false
zones:
  d: {cidr: 10.93.4.0/24}
  e: {cidr: 10.93.5.0/24}
  f: {cidr: 10.93.6.0/24}
pools:
  data:
    tier: data
    services: [etcd, kafka]
    generate: {zones: [d, e, f], per_zone: 1, first: 11}        # data-d1 is 10.93.4.11
