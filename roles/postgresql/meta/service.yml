---
# Service descriptor for PostgreSQL with Patroni, PgBouncer and HAProxy.
title: PostgreSQL
tier: data
kind: replicated
after: [etcd]
ports:
  server: {number: 5432, closed: true}     # PostgreSQL itself: replication between members
  pooled: {number: 6432}       # PgBouncer on each member
  leader: {number: 5000}       # HAProxy: routes to the current leader's PgBouncer
  replicas: {number: 5001}     # HAProxy: routes to the replicas' PgBouncers
  patroni: {number: 8008}      # Patroni REST API
  haproxy: {number: 8404}      # PostgreSQL, PgBouncer and HAProxy metrics, at sites with Prometheus
flows:
  - {from: postgresql, to: server}
  - {from: postgresql, to: pooled}
  - {from: postgresql, to: patroni}
  - {from: peer/postgresql, to: server}
  - {from: peer/postgresql, to: patroni}
  - {from: postgresql, to: leader}
  - {from: postgresql, to: replicas}
  - {from: tier/app, to: pooled}
  - {from: tier/app, to: leader}
  - {from: tier/app, to: replicas}
secrets:
  superuser: {length: 32, rotation: replace}         # only Holdfast's own tools use it, over the network
  replication: {length: 32, rotation: alternate}     # a standby that reconnects mid-rotation would block commits
  rewind: {length: 32, rotation: replace}            # needed when a former leader rejoins; Patroni retries if it is rejected
  pgbouncer: {length: 32, rotation: alternate}       # every client login needs a password lookup by this user
  patroni: {length: 32, rotation: replace}           # a Patroni member accepts only one password
  etcd: {length: 32, rotation: alternate}            # the leader's lease depends on it
certificates:
  postgresql: {owner: postgres, group: postgres, usage: [server, client], names: [postgresql], ports: [server, pooled, patroni, haproxy]}
metrics:
  patroni: {port: patroni}
  haproxy: {port: haproxy}
  server: {port: haproxy, path: /server}
  pgbouncer: {port: haproxy, path: /pgbouncer}
probe: {port: patroni, path: /health}
login: {port: leader}
inputs:
  postgresql_roles:
    {state: str, secret: str, own: bool, password: str, login: bool, inherit: bool, superuser: bool, createdb: bool, createrole: bool, replication: bool,
     bypassrls: bool, connection_limit: int, valid_until: str, member_of: list, admin_of: list, settings: dict}
uses:
  etcd: {secret: etcd, prefixes: [/holdfast/postgresql/], forget: [/holdfast/postgresql/*/sync, /holdfast/postgresql/*/failover]}
provides:
  reserved: "postgres|template[01]|pg_.*|public|none|all|replication|replicator|rewind|pgbouncer|prometheus|holdfast.*"
  secret: {rotation: alternate}
  settings: {database: $name}
  variables:
    postgresql_databases: {$name: {}}
    postgresql_roles: {$name: {}, $user: {secret: $secret, member_of: [$name], settings: {role: $name}}}
connects: {etcd: client}
packages: [postgresql-.*, patroni, pgbouncer, haproxy, pgbackrest]
backup: {method: pgbackrest, every: 6h, rpo: 5m}
standby: {method: stream, shared: [superuser, replication, rewind, pgbouncer], login: pooled}
data: [/var/lib/postgresql/*/*/PG_VERSION]
logs:
  units:
    [patroni.service, pgbouncer.service, haproxy.service, holdfast-postgresql-fence.service, prometheus-postgres-exporter.service,
     prometheus-pgbouncer-exporter.service]
types:
  postgresql_ttl: {type: duration, unit: s}
  postgresql_loop_wait: {type: duration, unit: s}
  postgresql_retry_timeout: {type: duration, unit: s}
  postgresql_maximum_lag_on_failover: {type: size, unit: B}
  postgresql_backup_days: {type: duration, unit: d}
  postgresql_backup_weekly_days: {type: duration, unit: d}
  postgresql_backup_hold: {type: size, unit: B, min: 1MiB, allow: [0]}
  postgresql_backup_limit: {type: size, unit: B, min: 1MiB}
  postgresql_rotation_drain: {type: duration, unit: s}
  postgresql_standby_lease: {type: duration, unit: s, min: 20s, allow: [0]}
  postgresql_upgrade_longest_transaction: {type: duration, unit: s}
units: [patroni.service, pgbouncer.service, haproxy.service]
connect:
  ports: [leader, replicas]
  users: postgresql_roles
  settings: {databases: postgresql_databases}
  example: [psql, "host={name} port={port} user={user} dbname={databases} sslmode=verify-full sslrootcert={ca}"]
operations: [main, verify, backup, prepare, restore, upgrade, remove, drill, rotate, failover]
hosts: {drill: "{{ drill_group | default('pool_spare') }}"}     # hosts that are not members
