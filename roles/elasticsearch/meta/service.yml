---
# Service descriptor of Elasticsearch.
tier: data
kind: quorum
after: [etcd, object_store]
ports:
  http: {number: 9200}
  transport: {number: 9300, closed: true}
  metrics: {number: 9114}
flows:
  - {from: elasticsearch, to: http}
  - {from: elasticsearch, to: transport}
  - {from: tier/app, to: http}
  - {from: admin, to: http}
secrets:
  admin: {length: 32, rotation: alternate}
  copies: {length: 32, rotation: alternate}
  metrics: {length: 32, rotation: alternate}
  etcd: {length: 32, rotation: alternate}
certificates:
  elasticsearch: {owner: elasticsearch, group: elasticsearch, usage: [server, client], names: [elasticsearch], ports: [http, metrics]}
login: {port: http}
metrics: {port: metrics}
accounts: {defaults: {roles: [], full_name: ""}, drain: host}
inputs:
  elasticsearch_users: {secret: str, roles: words, full_name: str}
verbatim: [elasticsearch_pipelines, elasticsearch_roles, elasticsearch_role_mappings]     # Mustache templates
types:
  elasticsearch_node_roles: {type: list}
  elasticsearch_heap: {type: size, unit: MiB, min: 128MiB, allow: [0]}
  elasticsearch_backup_keep: {type: map, keys: [last, yearly], values: {type: count, allow: [unlimited, -1]}}
  elasticsearch_remove_drain: {type: duration, unit: s}
  elasticsearch_rotation_drain: {type: duration, unit: s}
uses:
  etcd: {secret: etcd, prefixes: [/holdfast/elasticsearch/]}
connects: {etcd: client, object_store: s3}
reads: [object_store/elasticsearch]
standby: {method: restore}
packages: [elasticsearch]
data: [/var/lib/elasticsearch/node.lock, /var/lib/elasticsearch/nodes/0/node.lock]
logs:
  units: [prometheus-elasticsearch-exporter.service]
  files: [/var/log/elasticsearch/*_server.json]
units: [elasticsearch.service]
connect:
  ports: [http]
  users: elasticsearch_users
  example: [curl, --cacert, "{ca}", --user, "{user}", "https://{host}:{port}/"]
operations: [main, verify, backup, prepare, restore, rotate, upgrade, remove, drill, refresh]
title: Elasticsearch
