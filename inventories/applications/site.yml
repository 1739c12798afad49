---
# The example shop in three zones, behind nginx. Build its artifacts first: see examples/shop/README.md.
plugin: holdfast.platform.site
name: applications
domain: applications.internal
lab: true
network: 10.88.0.0/16
admin: [10.88.1.1, 10.88.2.1, 10.88.3.1]      # the zone gateways, which are the lab machine
backups: false
zones:
  a: {cidr: 10.88.1.0/24}
  b: {cidr: 10.88.2.0/24}
  c: {cidr: 10.88.3.0/24}
pools:
  app:
    tier: app
    services: [shop_api, shop_cleanup, consul_agent]
    generate: {zones: [a, b, c], per_zone: 1, first: 21}        # app-a1 is 10.88.1.21
  other:                                                        # one host each, so that the site fits on two cores
    tier: app
    services: [shop_web, shop_worker]
    generate: {zones: [c], per_zone: 1, first: 31}              # other-c1 is 10.88.3.31
  data:
    tier: data
    services: [etcd, postgresql, redis, rabbitmq, consul, elasticsearch, logs]
    generate: {zones: [c], per_zone: 1, first: 11}              # data-c1 is 10.88.3.11
  edge:
    tier: edge
    services: [nginx, prometheus, jaeger]
    generate: {zones: [c], per_zone: 1, first: 41}              # edge-c1 is 10.88.3.41
