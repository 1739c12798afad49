---
# The service descriptor of RabbitMQ, which the rest of the collection reads.
tier: data
kind: quorum
after: [etcd]
ports:
  client: {number: 5671}
  management: {number: 15671}
  metrics: {number: 15691}
  names: {number: 4369, fixed: true, closed: true}
  cluster: {number: 25672, closed: true}
  tools: {number: 35672, fixed: true, closed: true}     # rabbitmqctl listens here for replies from other members
  streams: {number: 6000, last: 6500, fixed: true, closed: true}     # each stream replica listens on a free port until its leader connects
flows:
  - {from: rabbitmq, to: management}
  - {from: rabbitmq, to: names}
  - {from: rabbitmq, to: cluster}
  - {from: rabbitmq, to: tools}
  - {from: rabbitmq, to: streams}
  - {from: rabbitmq, to: client}
  - {from: tier/app, to: client}
  - {from: admin, to: management}
secrets:
  admin: {length: 32, rotation: alternate}
  cookie: {length: 48, rotation: replace}     # a member accepts only one cookie
  etcd: {length: 32, rotation: alternate}
certificates:
  rabbitmq: {owner: rabbitmq, group: rabbitmq, usage: [server, client], names: [rabbitmq], ports: [client, management]}
login: {port: client}
metrics:
  server: {port: metrics}
  queues: {port: metrics, path: "/metrics/detailed?family=queue_coarse_metrics&family=ra_metrics"}      # per-queue metrics
probe: {port: management, path: /}
inputs:
  rabbitmq_users: {secret: str, certificate: bool, own: bool, tags: words, limits: dict, permissions: dict, topic_permissions: dict}
uses:
  etcd: {secret: etcd, prefixes: [/holdfast/rabbitmq/]}
provides:
  secret: {rotation: alternate}
  settings: {vhost: $name}
  variables:
    rabbitmq_vhosts: {$name: {}}
    rabbitmq_users: {$user: {secret: $secret, permissions: {$name: {configure: ".*", write: ".*", read: ".*"}}}}
connects: {etcd: client}
packages: [rabbitmq-server, erlang-.*]
backup: {method: restic, every: 1h}
standby: {method: restore}
data: [/var/lib/rabbitmq/mnesia/rabbit@*/*]
logs: {units: [rabbitmq-server.service]}
types:
  rabbitmq_backup_keep: {type: map, keys: [last, yearly], values: {type: count, allow: [unlimited, -1]}}
  rabbitmq_disk_free: {type: size, unit: B, min: 1MB}
  rabbitmq_rotation_drain: {type: duration, unit: s}
units: [rabbitmq-server.service]
connect:
  ports: [client, management]
  users: rabbitmq_users
  settings: {vhosts: rabbitmq_vhosts}
operations: [main, verify, backup, prepare, restore, rotate, upgrade, remove, drill]
title: RabbitMQ
