---
# Keycloak lab: a member in each of three zones, on PostgreSQL and behind nginx. See docs/site.md.
plugin: holdfast.platform.site
name: identity
domain: identity.internal
lab: true
network: 10.88.0.0/16
admin: [10.88.1.1, 10.88.2.1, 10.88.3.1]      # the zone gateways, which are the lab machine
zones:
  a: {cidr: 10.88.1.0/24}
  b: {cidr: 10.88.2.0/24}
  c: {cidr: 10.88.3.0/24}
pools:
  data:
    tier: data
    services: [etcd, postgresql]
    generate: {zones: [a, b, c], per_zone: 1, first: 11}        # data-a1 is 10.88.1.11
  app:
    tier: app
    services: [keycloak]
    generate: {zones: [a, b, c], per_zone: 1, first: 101}       # app-a1 is 10.88.1.101
  edge:
    tier: edge
    services: [nginx]
    generate: {zones: [c], per_zone: 1, first: 21}              # edge-c1 is 10.88.3.21
  backup:
    tier: ops
    services: [backup_store]
    generate: {zones: [c], per_zone: 1, first: 51}              # backup-c1 is 10.88.3.51
