---
# Service descriptor of Neo4j's community edition, which is a single server.
title: Neo4j
tier: data
kind: replicated      # it has data; the role checks that it has one host
after: [base, backup_store]
ports:
  bolt: {number: 7687}
  https: {number: 7473}
flows:
  - {from: [tier/app, admin], to: bolt}
  - {from: [tier/app, admin], to: https}
secrets:
  admin: {length: 32, rotation: alternate}
certificates:
  neo4j: {owner: neo4j, group: neo4j, usage: [server], names: [neo4j], ports: [bolt, https]}
login: {port: https, path: /db/neo4j/tx, auth: basic}
probe: {port: https, path: /}
inputs:
  neo4j_users: {secret: str, own: bool}
backup: {method: restic, every: 24h}
binaries: [neo4j]
data: [/var/lib/neo4j/data/databases/neo4j]
types:
  neo4j_heap: {type: size, unit: MiB, min: 256MiB}
  neo4j_page_cache: {type: size, unit: MiB, min: 16MiB}
  neo4j_rotation_drain: {type: duration, unit: s}
  neo4j_backup_keep: {type: map, keys: [last, yearly], values: {type: count, allow: [unlimited, -1]}}
logs: {units: [neo4j.service, holdfast-neo4j-dump.service]}
units: [neo4j.service]
connect:
  ports: [bolt, https]
  users: neo4j_users
operations: [main, verify, backup, prepare, restore, drill, upgrade]
