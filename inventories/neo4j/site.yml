---
# Neo4j lab: the server, a spare in another zone, and an application host with the backup store. See docs/site.md.
plugin: holdfast.platform.site
name: neo4j
domain: neo4j.internal
lab: true
network: 10.92.0.0/16
admin: [10.92.1.1, 10.92.2.1, 10.92.3.1]      # the zone gateways, which are the lab machine
zones:
  a: {cidr: 10.92.1.0/24}
  b: {cidr: 10.92.2.0/24}
  c: {cidr: 10.92.3.0/24}
pools:
  data:
    tier: data
    services: [neo4j]
    generate: {zones: [a], per_zone: 1, first: 11}              # data-a1 is 10.92.1.11
  app:
    tier: app
    services: [backup_store]
    generate: {zones: [c], per_zone: 1, first: 101}             # app-c1 is 10.92.3.101
  spare:                                                        # empty: to restore onto
    tier: data
    generate: {zones: [b], per_zone: 1, first: 31}
