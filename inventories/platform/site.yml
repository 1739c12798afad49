---
# The example shop on highly available services. Build its artifacts first: see examples/shop/README.md.
plugin: holdfast.platform.site
name: platform
domain: platform.internal
lab: true
network: 10.94.0.0/16
admin: [10.94.1.1, 10.94.2.1, 10.94.3.1]      # the zone gateways, which are the lab machine
zones:
  a: {cidr: 10.94.1.0/24}
  b: {cidr: 10.94.2.0/24}
  c: {cidr: 10.94.3.0/24}
pools:
  data:
    tier: data
    services: [etcd, postgresql, redis, rabbitmq, consul, elasticsearch, logs]
    generate: {zones: [a, b, c], per_zone: 1, first: 11}        # data-a1 is 10.94.1.11
  app:
    tier: app
    services: [shop_api, shop_worker, consul_agent]
    generate: {zones: [a, b, c], per_zone: 1, first: 21}        # app-a1 is 10.94.1.21
  edge:                                                         # shared with backups and monitoring, so that the site fits on two cores
    tier: edge
    services: [nginx, backup_store, prometheus, alertmanager]
    generate: {zones: [a, b], per_zone: 1, first: 41}           # edge-a1 is 10.94.1.41
