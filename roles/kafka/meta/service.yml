---
# Service descriptor of Apache Kafka.
title: Kafka
tier: data
kind: replicated      # any number of brokers; the role checks the controllers' zones
after: [etcd, postgresql]      # a failover that PostgreSQL refuses must not have moved Kafka
ports:
  client: {number: 9092}
  # Whoever reaches these two with a certificate of the site is a superuser.
  controller: {number: 9192, closed: true}
  broker: {number: 9292, closed: true}
flows:
  - {from: [kafka, tier/app, admin], to: client}
  - {from: kafka, to: controller}
  - {from: [kafka, peer/kafka], to: broker}
secrets:
  etcd: {length: 32, rotation: alternate}
certificates:
  kafka: {owner: kafka, group: kafka, usage: [server, client], names: [kafka]}
login: {port: client}
hooks: holdfast.platform.kafka_hooks
uses:
  etcd: {secret: etcd, prefixes: [/holdfast/kafka/]}
provides:
  secret: {rotation: alternate}
  settings: {topic: $name, group: $name}
  variables:
    kafka_topics: {$name: {}}
    kafka_users:
      $user:
        secret: $secret
        acls: [{topic: $name, operations: [read, write]}, {group: $name, operations: [read]}, {group: "$name.*", operations: [read]}]
connects: {etcd: client}
backup: {method: restic, every: 1h}
standby: {method: stream}
binaries: [kafka]
data: [/var/lib/kafka/data/meta.properties]
types:
  kafka_heap: {type: size, unit: MiB, min: 256MiB}
  kafka_standby_heap: {type: size, unit: MiB, min: 128MiB}
  kafka_failover_timeout: {type: duration, unit: s, min: 1s}
  kafka_backup_keep: {type: map, keys: [last, yearly], values: {type: count, allow: [unlimited, -1]}}
  kafka_move_throttle: {type: size, unit: B, min: 1KiB}
  kafka_move_timeout: {type: duration, unit: s, min: 1s}
  kafka_rotation_drain: {type: duration, unit: s}
logs: {units: [kafka.service, holdfast-kafka-metrics.service, holdfast-kafka-mirror.service]}
units: [kafka.service, holdfast-kafka-mirror.service]
connect:
  ports: [client]
  users: kafka_users
operations: [main, verify, backup, prepare, restore, drill, rotate, upgrade, remove, failover]
