---
# A production site with every service, to copy as the start of your own. It validates, but has never been deployed.
# Delete the pools that you do not need, with their settings. See docs/site.md, and README.md in this directory.
plugin: holdfast.platform.site
name: north
domain: north.example.org
admin: [10.1.3.10, 10.2.3.10]                 # the hosts of pool `admin`; nobody else can use SSH

# One network for each zone and tier: 10.<zone>.<tier>.0/24.
zones:
  a: {cidr: {edge: 10.1.0.0/24, app: 10.1.1.0/24, data: 10.1.2.0/24, ops: 10.1.3.0/24}}
  b: {cidr: {edge: 10.2.0.0/24, app: 10.2.1.0/24, data: 10.2.2.0/24, ops: 10.2.3.0/24}}
  c: {cidr: {edge: 10.3.0.0/24, app: 10.3.1.0/24, data: 10.3.2.0/24, ops: 10.3.3.0/24}}

# All hosts also get base, credentials, node_exporter, collector and consul_names.
pools:
  # Edge tier: the hosts that clients connect to
  edge:                                       # the two hosts of a zone share a virtual IP
    tier: edge
    services: [nginx, oauth2_proxy, keepalived]
    hosts:
      - {name: edge1, zone: a, address: 10.1.0.11}
      - {name: edge2, zone: a, address: 10.1.0.12}
      - {name: edge3, zone: b, address: 10.2.0.11}
      - {name: edge4, zone: b, address: 10.2.0.12}
      - {name: edge5, zone: c, address: 10.3.0.11}
      - {name: edge6, zone: c, address: 10.3.0.12}
  api:                                        # the API gateway, behind nginx
    tier: edge
    services: [kong, kong_database]
    hosts:
      - {name: api1, zone: a, address: 10.1.0.21}
      - {name: api2, zone: b, address: 10.2.0.21}
      - {name: api3, zone: c, address: 10.3.0.21}

  # App tier: the hosts that may connect to the data services
  shop:                                       # the applications in apps/
    tier: app
    services: [shop_web, shop_api, shop_worker, shop_cleanup, consul_agent]
    hosts:
      - {name: shop1, zone: a, address: 10.1.1.11}
      - {name: shop2, zone: b, address: 10.2.1.11}
      - {name: shop3, zone: c, address: 10.3.1.11}
  identity:
    tier: app
    services: [keycloak]
    hosts:
      - {name: login1, zone: a, address: 10.1.1.21}
      - {name: login2, zone: b, address: 10.2.1.21}
      - {name: login3, zone: c, address: 10.3.1.21}
  models:
    tier: app
    services: [ollama]
    hosts:
      - {name: model1, zone: a, address: 10.1.1.31}
      - {name: model2, zone: b, address: 10.2.1.31}
  control:
    tier: app
    services: [kubernetes_node, kubernetes, kubernetes_content, kubernetes_apps, velero]
    hosts:
      - {name: control1, zone: a, address: 10.1.1.41}
      - {name: control2, zone: b, address: 10.2.1.41}
      - {name: control3, zone: c, address: 10.3.1.41}
  worker:
    tier: app
    services: [kubernetes_node, kubernetes_worker, kubernetes_gateway]
    hosts:
      - {name: worker1, zone: a, address: 10.1.1.51}
      - {name: worker2, zone: b, address: 10.2.1.51}
      - {name: worker3, zone: c, address: 10.3.1.51}

  # Data tier
  data:
    tier: data
    services: [etcd, postgresql]
    hosts:
      - {name: db1, zone: a, address: 10.1.2.11}
      - {name: db2, zone: b, address: 10.2.2.11}
      - {name: db3, zone: c, address: 10.3.2.11}
  queue:
    tier: data
    services: [redis, rabbitmq]
    hosts:
      - {name: queue1, zone: a, address: 10.1.2.21}
      - {name: queue2, zone: b, address: 10.2.2.21}
      - {name: queue3, zone: c, address: 10.3.2.21}
  stream:
    tier: data
    services: [kafka]
    hosts:
      - {name: stream1, zone: a, address: 10.1.2.31}
      - {name: stream2, zone: b, address: 10.2.2.31}
      - {name: stream3, zone: c, address: 10.3.2.31}
  search:                                     # `loki` can store the logs instead, but Jaeger needs `logs`
    tier: data
    services: [elasticsearch, logs]
    hosts:
      - {name: search1, zone: a, address: 10.1.2.41}
      - {name: search2, zone: b, address: 10.2.2.41}
      - {name: search3, zone: c, address: 10.3.2.41}
  objects:
    tier: data
    services: [object_store]
    hosts:
      - {name: object1, zone: a, address: 10.1.2.51}
      - {name: object2, zone: b, address: 10.2.2.51}
      - {name: object3, zone: c, address: 10.3.2.51}
  trust:
    tier: data
    services: [vault, consul]
    hosts:
      - {name: trust1, zone: a, address: 10.1.2.61}
      - {name: trust2, zone: b, address: 10.2.2.61}
      - {name: trust3, zone: c, address: 10.3.2.61}
  graph:                                      # a single server: restore it onto the spare if zone a is lost
    tier: data
    services: [neo4j]
    hosts:
      - {name: graph1, zone: a, address: 10.1.2.71}
  spare:                                      # for restore drills, and to replace a member
    tier: data
    hosts:
      - {name: spare1, zone: b, address: 10.2.2.91}

  # Ops tier
  admin:                                      # the controllers
    tier: ops
    hosts:
      - {name: admin1, zone: a, address: 10.1.3.10}
      - {name: admin2, zone: b, address: 10.2.3.10}
  monitor:
    tier: ops
    services: [prometheus, alertmanager, blackbox_exporter, grafana, grafana_database, jaeger]
    hosts:
      - {name: mon1, zone: a, address: 10.1.3.21}
      - {name: mon2, zone: c, address: 10.3.3.21}
  images:
    tier: ops
    services: [registry]
    hosts:
      - {name: image1, zone: a, address: 10.1.3.31}
      - {name: image2, zone: b, address: 10.2.3.31}
  backup:
    tier: ops
    services: [backup_store]
    hosts:
      - {name: store1, zone: b, address: 10.2.3.41}
      - {name: store2, zone: c, address: 10.3.3.41}
