---
# A larger test site: the same hosts as `lab`, running more services. See docs/site.md.
plugin: holdfast.platform.site
name: lab
domain: lab.internal
lab: true
network: 10.77.0.0/16
admin: [10.77.1.1, 10.77.2.1, 10.77.3.1]      # the zone gateways, which are the lab machine
zones:
  a: {cidr: 10.77.1.0/24}
  b: {cidr: 10.77.2.0/24}
  c: {cidr: 10.77.3.0/24}
pools:
  data:
    tier: data
    services: [etcd, postgresql, redis, rabbitmq, consul, elasticsearch, logs]
    generate: {zones: [a, b, c], per_zone: 1, first: 11}        # data-a1 is 10.77.1.11
  app:
    tier: app
    services: [consul_agent, nginx]
    generate: {zones: [c], per_zone: 1, first: 101}             # app-c1 is 10.77.3.101
  backup:
    tier: ops
    services: [backup_store, prometheus, alertmanager, blackbox_exporter, nginx]
    generate: {zones: [a, b], per_zone: 1, first: 51}           # backup-a1 is 10.77.1.51
  spare:                                                        # empty: to restore onto, or to replace a data host
    tier: data
    generate: {zones: [b], per_zone: 1, first: 31}
