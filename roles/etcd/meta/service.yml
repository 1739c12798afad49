---
# The descriptor of etcd, for the rest of the collection.
tier: data
kind: quorum
after: [base]
ports:
  client: {number: 2379}
  peer: {number: 2380, closed: true}
flows:
  - {from: etcd, to: client}
  - {from: etcd, to: peer}
secrets:
  root: {length: 32, rotation: alternate}
  token: {length: 64, rotation: replace}    # signs one-minute auth tokens; takes effect when a member restarts
certificates:
  etcd: {owner: etcd, group: etcd, usage: [server, client], ports: [client, peer]}
metrics: {port: client, path: /metrics}
probe: {port: client, path: /health}
packages: [etcd-.*]
backup: {method: restic, every: 1h}
data: [/var/lib/etcd/*/member, /var/lib/etcd/member]
types:
  etcd_heartbeat_interval: {type: duration, unit: ms}
  etcd_election_timeout: {type: duration, unit: ms}
  etcd_quota_backend_bytes: {type: size, unit: B, min: 1MiB, allow: [0, -1]}
  etcd_backup_keep: {type: map, keys: [last, yearly], values: {type: count, allow: [unlimited, -1]}}
units: [etcd.service]
connect: {ports: [client], user: root, secret: root}
operations: [main, verify, backup, prepare, restore, rotate, upgrade, remove, drill]
