---
# Single sign-on lab: one member of Keycloak, and of each service that accepts its logins. See docs/site.md.
plugin: holdfast.platform.site
name: sso
domain: sso.internal
lab: true
network: 10.88.0.0/16
admin: [10.88.1.1]      # the zone gateway, which is the lab machine
zones:
  a: {cidr: 10.88.1.0/24}
pools:
  data:
    tier: data
    services: [etcd, postgresql, vault]
    generate: {zones: [a], per_zone: 1, first: 11}        # data-a1 is 10.88.1.11
  app:
    tier: app
    services: [keycloak]
    generate: {zones: [a], per_zone: 1, first: 101}       # app-a1 is 10.88.1.101
  edge:
    tier: edge
    services: [nginx, oauth2_proxy]
    generate: {zones: [a], per_zone: 1, first: 21}        # edge-a1 is 10.88.1.21
  watch:
    tier: ops
    services: [prometheus, alertmanager, backup_store]
    generate: {zones: [a], per_zone: 1, first: 61}        # watch-a1 is 10.88.1.61
