---
# Monitoring lab: etcd, PostgreSQL and Redis in three zones, two hosts that scrape them, and a third Alertmanager. See docs/site.md.
plugin: holdfast.platform.site
name: monitoring
domain: monitoring.internal
lab: true
network: 10.79.0.0/16
admin: [10.79.1.1, 10.79.2.1, 10.79.3.1]      # the zone gateways, which are the lab machine
backups: false
zones:
  a: {cidr: 10.79.1.0/24}
  b: {cidr: 10.79.2.0/24}
  c: {cidr: 10.79.3.0/24}
pools:
  data:
    tier: data
    services: [etcd, postgresql, redis]
    generate: {zones: [a, b, c], per_zone: 1, first: 11}        # data-a1 is 10.79.1.11
  watch:
    tier: ops
    services: [prometheus, alertmanager, blackbox_exporter]
    generate: {zones: [a, b], per_zone: 1, first: 61}           # watch-a1 is 10.79.1.61
  paging:                                                       # with a third Alertmanager, two remain after the loss of any zone
    tier: ops
    services: [alertmanager]
    generate: {zones: [c], per_zone: 1, first: 71}              # paging-c1 is 10.79.3.71
