---
# Consul lab: a server in each of three zones, an application host and a backup store. See docs/site.md.
# etcd, which holds the cluster lock, has its own hosts, so the others can run a distribution that is too old for it.
plugin: holdfast.platform.site
name: shop
domain: consul.internal
lab: true
network: 10.79.0.0/16
admin: [10.79.1.1, 10.79.2.1, 10.79.3.1]      # the zone gateways, which are the lab machine
zones:
  a: {cidr: 10.79.1.0/24}
  b: {cidr: 10.79.2.0/24}
  c: {cidr: 10.79.3.0/24}
pools:
  data:
    tier: data
    services: [consul]
    generate: {zones: [a, b, c], per_zone: 1, first: 11}        # data-a1 is 10.79.1.11
  lock:
    tier: data
    services: [etcd, consul_agent]
    generate: {zones: [a, b, c], per_zone: 1, first: 21}        # lock-a1 is 10.79.1.21
  app:
    tier: app
    services: [consul_agent]
    generate: {zones: [c], per_zone: 1, first: 101}             # app-c1 is 10.79.3.101
  backup:
    tier: ops
    services: [backup_store]
    generate: {zones: [a], per_zone: 1, first: 51}              # backup-a1 is 10.79.1.51
