---
# Vault lab: a member in each of three zones beside PostgreSQL, an application host and a backup store. See docs/site.md.
plugin: holdfast.platform.site
name: secrets
domain: secrets.internal
lab: true
network: 10.87.0.0/16
admin: [10.87.1.1, 10.87.2.1, 10.87.3.1]      # the zone gateways, which are the lab machine
zones:
  a: {cidr: 10.87.1.0/24}
  b: {cidr: 10.87.2.0/24}
  c: {cidr: 10.87.3.0/24}
pools:
  data:
    tier: data
    services: [etcd, postgresql, vault]
    generate: {zones: [a, b, c], per_zone: 1, first: 11}        # data-a1 is 10.87.1.11
  app:
    tier: app
    generate: {zones: [c], per_zone: 1, first: 101}             # app-c1 is 10.87.3.101
  backup:
    tier: ops
    services: [backup_store]
    generate: {zones: [a], per_zone: 1, first: 51}              # backup-a1 is 10.87.1.51
