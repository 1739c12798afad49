---
# The primary of a Kafka lab with two sites. See docs/operations/standby.md.
plugin: holdfast.platform.site
name: east
domain: kafka.internal
standby: kafka_west
lab: true
network: 10.93.0.0/16
admin: [10.93.1.1, 10.93.2.1, 10.93.3.1]      # the zone gateways, which are the lab machine
backups: false
zones:
  a: {cidr: 10.93.1.0/24}
  b: {cidr: 10.93.2.0/24}
  c: {cidr: 10.93.3.0/24}
pools:
  data:
    tier: data
    services: [etcd, kafka]
    generate: {zones: [a, b, c], per_zone: 1, first: 11}        # data-a1 is 10.93.1.11
