---
# Kong lab: a member in each of three zones, and an upstream service in two. See docs/site.md.
# Kong's package needs Debian 12: make site SITE=kong DISTRO=edge=debian-12
plugin: holdfast.platform.site
name: gate
domain: gate.internal
lab: true
network: 10.81.0.0/16
admin: [10.81.1.1, 10.81.2.1, 10.81.3.1]      # the zone gateways, which are the lab machine
backups: false
zones:
  a: {cidr: 10.81.1.0/24}
  b: {cidr: 10.81.2.0/24}
  c: {cidr: 10.81.3.0/24}
pools:
  edge:
    tier: edge
    services: [kong]
    generate: {zones: [a, b, c], per_zone: 1, first: 11}        # edge-a1 is 10.81.1.11
  watch:
    tier: ops
    services: [prometheus]
    generate: {zones: [a, b], per_zone: 1, first: 61}           # watch-a1 is 10.81.1.61
