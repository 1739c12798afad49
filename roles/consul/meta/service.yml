---
# Service descriptor of the Consul servers.
tier: data
kind: quorum
after: [etcd]
ports:
  https: {number: 8501}
  server: {number: 8300}
  peering: {number: 8503, closed: true}     # for other sites that base_firewall_flows admits
  gossip: {number: 8301}
  gossip_udp: {number: 8301, protocol: udp}
  dns: {number: 8600, protocol: udp}
  dns_tcp: {number: 8600}
flows:
  - {from: consul, to: https}
  - {from: consul, to: server}
  - {from: consul, to: gossip}
  - {from: consul, to: gossip_udp}
  - {from: tier/app, to: https}
secrets:
  management: {alphabet: uuid, rotation: dual}
  agent: {alphabet: uuid, rotation: dual}
  host: {alphabet: uuid, rotation: dual}
  reader: {alphabet: uuid, rotation: dual}
  snapshot: {alphabet: uuid, rotation: dual}
  metrics: {alphabet: uuid, rotation: dual}
  gossip: {length: 32, alphabet: base64, rotation: dual}
  etcd: {length: 32, rotation: alternate}
certificates:
  consul: {owner: consul, group: consul, usage: [server, client], names: [consul], ports: [https]}
login: {port: https}
metrics: {port: https, path: /v1/agent/metrics, login: {secret: metrics}}
accounts: {variable: consul_tokens, rotation: dual, alphabet: uuid, passwords_key: secrets, defaults: {policies: [], roles: [], services: []}}
inputs:
  consul_services: {port: int, tags: list, checks: list}
  consul_policies: {rules: str, description: str}
  consul_roles: {description: str, policies: words, services: words}
  consul_tokens: {secret: str, policies: words, roles: words, services: words}
uses:
  etcd: {secret: etcd, prefixes: [/holdfast/consul/]}
provides:
  secret: {alphabet: uuid, rotation: dual}
  settings: {prefix: $name/}
  variables:
    consul_policies: {$user: {rules: 'key_prefix "$name/" { policy = "read" }'}}
    consul_tokens: {$user: {secret: $secret, policies: [$user]}}
connects: {etcd: client}
backup: {method: restic, every: 1h}
standby: {method: restore}
binaries: [consul]
data: [/var/lib/consul/raft/raft.db, /var/lib/consul/raft/wal]     # newer versions write wal/ instead
verbatim: [consul_kv]
types:
  consul_raft_multiplier: {type: count, min: 1, max: 10}
  consul_backup_keep: {type: map, keys: [last, yearly], values: {type: count, allow: [unlimited, -1]}}
units: [consul.service]
connect:
  ports: [https, dns]
  users: consul_tokens
  settings: {datacenter: consul_datacenter}
operations: [main, verify, backup, prepare, restore, rotate, upgrade, remove, drill]
