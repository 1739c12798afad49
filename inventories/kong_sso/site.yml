---
# Kong with single sign-on, and in front of Keycloak. See docs/site.md.
# Kong's package needs Debian 12: make site SITE=kong_sso DISTRO=edge=debian-12
plugin: holdfast.platform.site
name: sso
domain: sso.internal
lab: true
network: 10.88.0.0/16
admin: [10.88.1.1]      # the zone gateway, which is the lab machine
backups: false
zones:
  a: {cidr: 10.88.1.0/24}
pools:
  data:
    tier: data
    services: [etcd, postgresql]
    generate: {zones: [a], per_zone: 1, first: 11}        # data-a1 is 10.88.1.11
  app:
    tier: app
    services: [keycloak]
    generate: {zones: [a], per_zone: 1, first: 101}       # app-a1 is 10.88.1.101
  edge:
    tier: edge
    services: [kong, oauth2_proxy]
    generate: {zones: [a], per_zone: 1, first: 21}        # edge-a1 is 10.88.1.21
