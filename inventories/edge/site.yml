---
# Edge lab: nginx in three zones, and an upstream service in two. See docs/site.md.
plugin: holdfast.platform.site
name: edge
domain: edge.internal
lab: true
network: 10.80.0.0/16
admin: [10.80.1.1, 10.80.2.1, 10.80.3.1]      # the zone gateways, which are the lab machine
backups: false
zones:
  a: {cidr: 10.80.1.0/24}
  b: {cidr: 10.80.2.0/24}
  c: {cidr: 10.80.3.0/24}
pools:
  edge:
    tier: edge
    services: [nginx]
    generate: {zones: [a, b, c], per_zone: 1, first: 11}        # edge-a1 is 10.80.1.11
  watch:
    tier: ops
    services: [prometheus, alertmanager]
    generate: {zones: [a, b], per_zone: 1, first: 61}           # watch-a1 is 10.80.1.61
