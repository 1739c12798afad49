---
# An example production site with three zones. See docs/site.md. It can be listed and validated, but is never deployed.
plugin: holdfast.platform.site
name: north
domain: north.example.org
admin: [172.31.0.10, 172.31.0.90]             # the two administration hosts of pool `admin`

# The site's four networks, each split into one subnet of 64 addresses per zone.
zones:
  a: {cidr: {edge: 172.50.0.0/26, app: 172.21.0.0/26, data: 172.22.0.0/26, ops: 172.31.0.0/26}}
  b: {cidr: {edge: 172.50.0.64/26, app: 172.21.0.64/26, data: 172.22.0.64/26, ops: 172.31.0.64/26}}
  c: {cidr: {edge: 172.50.0.128/26, app: 172.21.0.128/26, data: 172.22.0.128/26, ops: 172.31.0.128/26}}

# A pool is a set of similar hosts. Every host also runs the site-wide services (base).
pools:
  # edge: hosts that are reachable from outside
  gateway:
    tier: edge
    hosts:
      - {name: gw1, zone: a, address: 172.50.0.11}
      - {name: gw2, zone: b, address: 172.50.0.75}
      - {name: gw3, zone: c, address: 172.50.0.139}

  # app: the applications
  app:
    tier: app
    hosts:
      - {name: app1, zone: a, address: 172.21.0.11}
      - {name: app2, zone: b, address: 172.21.0.75}
      - {name: app3, zone: c, address: 172.21.0.139}
  worker:
    tier: app
    hosts:
      - {name: work1, zone: a, address: 172.21.0.21}
      - {name: work2, zone: b, address: 172.21.0.85}
      - {name: work3, zone: c, address: 172.21.0.149}

  # data: the stateful services
  data:
    tier: data
    services: [etcd, postgresql, redis]
    hosts:
      - {name: db1, zone: a, address: 172.22.0.11}
      - {name: db2, zone: b, address: 172.22.0.75}
      - {name: db3, zone: c, address: 172.22.0.139}
  queue:
    tier: data
    hosts:
      - {name: queue1, zone: a, address: 172.22.0.21}
      - {name: queue2, zone: b, address: 172.22.0.85}
      - {name: queue3, zone: c, address: 172.22.0.149}
  spare:                                      # to replace a member, or to restore onto
    tier: data
    hosts:
      - {name: spare1, zone: b, address: 172.22.0.95}

  # ops: administration, monitoring and backups
  admin:
    tier: ops
    hosts:
      - {name: admin1, zone: a, address: 172.31.0.10}
      - {name: admin2, zone: b, address: 172.31.0.90}
  monitor:
    tier: ops
    hosts:
      - {name: mon1, zone: a, address: 172.31.0.11}
      - {name: mon2, zone: c, address: 172.31.0.139}
  backup:
    tier: ops
    services: [backup_store]
    hosts:
      - {name: store1, zone: b, address: 172.31.0.75}
      - {name: store2, zone: c, address: 172.31.0.140}

# This site uses the ports 10000-10099 for all its databases.
ports:
  postgresql: {server: 10000, pooled: 10001, leader: 10002, replicas: 10003, patroni: 10004}
  etcd: {client: 10010, peer: 10011}
  redis: {server: 10020, sentinel: 10021, bus: 10022}
