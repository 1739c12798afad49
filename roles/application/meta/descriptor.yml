---
# The parts of an application's service descriptor that do not depend on its file. $name is its name.
all:
  tier: app
  kind: stateless
  after: [base, etcd]
  secrets:
    etcd: {length: 32, rotation: alternate}
  uses:
    etcd: {secret: etcd, prefixes: [/holdfast/$name/]}      # the release history and the lock
  connects: {etcd: client}
  operations: [main, verify, rotate, remove, release, rollback, releases]
  last: [rotate]      # services must accept a new value before their clients use it
web:
  flows: [{from: [kong, nginx, tier/app, "$name"], to: web}]
  connects: {etcd: client, prometheus: web}      # one host judges a canary
  reads: [prometheus/web]
  probe: {port: web, path: /-/ready}
