---
# Kong database lab: two members with database access, one without, and the site's own PostgreSQL. See docs/site.md.
# Kong's package needs Debian 12: make site SITE=kong_database DISTRO=edge=debian-12,front=debian-12
plugin: holdfast.platform.site
name: gate
domain: gate.internal
lab: true
network: 10.82.0.0/16
admin: [10.82.1.1, 10.82.2.1, 10.82.3.1]      # the zone gateways, which are the lab machine
backups: false
zones:
  a: {cidr: 10.82.1.0/24}
  b: {cidr: 10.82.2.0/24}
  c: {cidr: 10.82.3.0/24}
pools:
  data:
    tier: data
    services: [etcd, postgresql]
    generate: {zones: [a, b, c], per_zone: 1, first: 21}        # data-a1 is 10.82.1.21
  edge:
    tier: edge
    services: [kong, kong_database]
    generate: {zones: [a, b], per_zone: 1, first: 11}           # edge-a1 is 10.82.1.11
  front:
    tier: edge
    services: [kong]
    generate: {zones: [c], per_zone: 1, first: 11}              # front-c1 is 10.82.3.11
