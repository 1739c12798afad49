---
# Loki lab: a member in each of three zones, and a host that sends logs. See docs/site.md.
plugin: holdfast.platform.site
name: said
domain: said.internal
lab: true
network: 10.83.0.0/16
admin: [10.83.1.1, 10.83.2.1, 10.83.3.1]      # the zone gateways, which are the lab machine
backups: false
zones:
  a: {cidr: 10.83.1.0/24}
  b: {cidr: 10.83.2.0/24}
  c: {cidr: 10.83.3.0/24}
pools:
  data:
    tier: data
    services: [loki]
    generate: {zones: [a, b, c], per_zone: 1, first: 11}        # data-a1 is 10.83.1.11
  app:
    tier: app
    generate: {zones: [c], per_zone: 1, first: 101}             # app-c1 is 10.83.3.101
