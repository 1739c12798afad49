---
# The descriptor of Redis and Sentinel, for the rest of the collection.
tier: data
kind: replicated
after: [etcd]
ports:
  server: {number: 6379}
  sentinel: {number: 26379}
  bus: {number: 16379, closed: true}
  metrics: {number: 9121}
flows:
  - {from: redis, to: server}
  - {from: redis, to: sentinel}
  - {from: redis, to: bus}
  - {from: tier/app, to: server}
  - {from: tier/app, to: sentinel}
secrets:
  admin: {length: 32, rotation: dual}
  replica: {length: 32, rotation: dual}
  sentinel: {length: 32, rotation: dual}
  metrics: {length: 32, rotation: dual}
  etcd: {length: 32, rotation: alternate}
certificates:
  redis: {owner: redis, group: redis, usage: [server, client], names: [redis], ports: [server, sentinel, metrics]}
metrics: {port: metrics}
login: {port: server}
accounts: {rotation: dual, defaults: {keys: [], channels: []}, drain: age}
inputs:
  redis_users: {secret: str, keys: words, channels: words, commands: words, discovery: words}
uses:
  etcd: {secret: etcd, prefixes: [/holdfast/redis/]}
provides:
  secret: {rotation: dual}
  settings: {prefix: "$name:"}
  variables:
    redis_users: {$user: {secret: $secret, keys: ["$name:*"], channels: ["$name:*"]}}
connects: {etcd: client}
packages: [redis, redis-.*, valkey-.*]
backup: {method: restic, every: 1h}
standby: {method: restore}
data: [/var/lib/redis/dump.rdb, /var/lib/redis/appendonly*/*]
logs: {units: [redis-server.service, redis-sentinel.service, prometheus-redis-exporter.service]}
types:
  redis_maxmemory: {type: size, unit: B, min: 1MiB, allow: [0]}
  redis_min_replicas_max_lag: {type: duration, unit: s}
  redis_down_after: {type: duration, unit: ms}
  redis_failover_timeout: {type: duration, unit: ms}
  redis_guard_lag: {type: size, unit: B}
  redis_rotation_drain: {type: duration, unit: s}
  redis_backup_keep: {type: map, keys: [last, yearly], values: {type: count, allow: [unlimited, -1]}}
units: [redis-server.service, redis-sentinel.service]
connect:
  ports: [server, sentinel]
  users: redis_users
  settings: {topology: redis_topology, sentinel_master: redis_cluster_name}
  example: [redis-cli, --tls, --cacert, "{ca}", -h, "{host}", -p, "{port}", --user, "{user}", --askpass]
operations: [main, verify, backup, prepare, restore, rotate, upgrade, remove, drill]
