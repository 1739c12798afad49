---
# Members
# -------
# Inventory group that holds the members of this cluster.
postgresql_group: postgresql

# Hosts that are members: `name`, `address`, `zone` and `fqdn` each.
postgresql_members: "{{ lookup('holdfast.platform.hosts', postgresql_group) }}"

# Name of the cluster: its key in etcd, and what PostgreSQL shows as cluster_name. It can't change later.
postgresql_cluster_name: "{{ site_name | default('holdfast') }}"

# Major version.
postgresql_version: 17

# Further packages on all members, such as those of extensions, postgresql-17-pgvector, and of locales, locales-all.
postgresql_packages: []

# Ports
# -----
# PostgreSQL itself; only members connect to it.
postgresql_server_port: "{{ lookup('holdfast.platform.port', 'postgresql', 'server') }}"

# PgBouncer of a member.
postgresql_pooled_port: "{{ lookup('holdfast.platform.port', 'postgresql', 'pooled') }}"

# The pool of the leader, through any member.
postgresql_leader_port: "{{ lookup('holdfast.platform.port', 'postgresql', 'leader') }}"

# The pools of the replicas, through any member.
postgresql_replicas_port: "{{ lookup('holdfast.platform.port', 'postgresql', 'replicas') }}"

# Patroni's REST interface.
postgresql_patroni_port: "{{ lookup('holdfast.platform.port', 'postgresql', 'patroni') }}"

# The metrics of PostgreSQL, PgBouncer and HAProxy. The port is open where somebody asks: at sites with Prometheus.
postgresql_haproxy_port: "{{ lookup('holdfast.platform.port', 'postgresql', 'haproxy') }}"

# Cluster
# -------
# Synchronous replication: `quorum` (any standby of the set acknowledges), `on` (named standbys) or `off`. With `quorum` or `on` a commit
# that was acknowledged is on two members in two zones.
postgresql_synchronous_mode: quorum

# How many standbys have to acknowledge a commit.
postgresql_synchronous_node_count: 1

# Whether writes stop when no standby is left to acknowledge them. Without it, one lone member goes on writing, and Patroni
# lets nobody else take over until a standby has caught up.
postgresql_synchronous_mode_strict: false

# Seconds that a leader may be silent before another member takes over; at least 10, and at least
# postgresql_loop_wait + 2 * postgresql_retry_timeout.
postgresql_ttl: 12

# Seconds between two rounds of Patroni's loop.
postgresql_loop_wait: 2

# Seconds that an operation against etcd or PostgreSQL may take; ttl has to be at least loop_wait + 2 * retry_timeout.
postgresql_retry_timeout: 5

# Bytes of WAL that a replica may lack and still take over, when replication is not synchronous.
postgresql_maximum_lag_on_failover: 1048576

# Server parameters
# -----------------
# Most connections to the server.
postgresql_max_connections: 200

# Memory for shared buffers.
postgresql_shared_buffers: 256MB

# Statements that take longer than this are logged.
postgresql_log_min_duration_statement: 1s

# Whether each connection of a client is logged: HAProxy says where it came from, PgBouncer as whom.
postgresql_log_connections: true

# Statements that pgAudit writes into the log, by class: ddl, role, write, read, function, misc, misc_set or all. Empty: no pgAudit. The
# first class, and taking the last one away, restart the members under guard.
postgresql_audit: []

# Further parameters. They win over those that this role sets; where it needs its own, for TLS and the backup stores, they are refused.
postgresql_parameters: {}

# Pools
# -----
# Most client connections of one PgBouncer.
postgresql_pool_max_client_connections: 2000

# Server connections of one pool (a user and a database), and how many all pools of one database may have together.
postgresql_pool_size: 20
postgresql_pool_max_database_connections: 60

# `transaction` or `session`.
postgresql_pool_mode: transaction

# Settings that clients may name when they connect, and that have no effect then: the settings of their role count. Another one is refused.
postgresql_pool_ignored_parameters:
  - search_path
  - statement_timeout
  - lock_timeout
  - idle_in_transaction_session_timeout
  - jit

# Databases
# ---------
# Databases with owner, schemas and extensions; roles; grants. The shapes are those of holdfast.platform.postgresql_state.
postgresql_databases: {}
postgresql_roles: {}
postgresql_grants: []

# Further rules of pg_hba.conf, before the role's own, in the shape of the filter holdfast.platform.pg_hba.
postgresql_hba: []

# Restore
# -------
# Where a restore ends: a time with its zone (2026-11-21 14:03:00+00:00), a transaction, or a restore point. None of them: the newest state.
postgresql_restore_time: ""
postgresql_restore_xid: ""
postgresql_restore_name: ""

# End before that transaction, or before what was committed at exactly that time.
postgresql_restore_exclusive: false

# The timeline to follow when it is not the newest: number, 0 for the newest. What an earlier restore cut off is on the timeline before it.
postgresql_restore_timeline: 0

# Label of the backup to begin with, when it is not the newest before the target.
postgresql_restore_set: ""

# Stop at the target and let a person look; the same command without it goes on.
postgresql_restore_inspect: false

# Give up a restore that was begun and not promoted yet.
postgresql_restore_abandon: false

# Backups
# -------
# Stores that keep the copies, each one all of them; empty when the site has none, and then nothing is archived.
postgresql_backup_stores: "{{ lookup('holdfast.platform.backup_repositories', 'postgresql') }}"

# Hours between two full copies; the WAL between them is archived continuously.
postgresql_backup_every: 6

# Days within which every moment can be restored, and days for which the first copy of each week is kept.
postgresql_backup_days: 7
postgresql_backup_weekly_days: 90

# Bytes of WAL that wait for a store that is down before the other ones go on without it; and that wait when all are down,
# before the server gives them up and goes on without an archive.
postgresql_backup_hold: 536870912
postgresql_backup_limit: 8589934592

# Processes that compress and send a copy.
postgresql_backup_processes: 1

# Key with which the members log in to the stores, and the passphrase of what they keep.
postgresql_backup_key: "{{ lookup('holdfast.platform.secret', 'postgresql/backup_ssh') }}"
postgresql_backup_passphrase: "{{ lookup('holdfast.platform.secret', 'postgresql/backup') }}"

# Drill
# -----
# What the restored copy has to answer: database, query, and the first value of the first row, as text.
postgresql_drill_queries: []

# When somebody began to make the empty host, in seconds since 1970; 0 when it was there. For the figures.
postgresql_drill_begun: 0

# Access to etcd
# --------------
# Base URLs of the etcd members.
postgresql_etcd_endpoints: >-
  {{ lookup('holdfast.platform.hosts', 'etcd') | holdfast.platform.endpoints(lookup('holdfast.platform.port', 'etcd', 'client')) }}

# User, password and key prefix there.
postgresql_etcd_user: "{{ lookup('holdfast.platform.user', 'postgresql/etcd', 'postgresql') }}"
postgresql_etcd_password: "{{ lookup('holdfast.platform.secret', 'postgresql/etcd') }}"
postgresql_etcd_prefix: /holdfast/postgresql/

# Passwords
# ---------
# Of the database's superuser.
postgresql_superuser_password: "{{ lookup('holdfast.platform.secret', 'postgresql/superuser') }}"

# Of the role that replicas stream with, and its name.
postgresql_replication_user: "{{ lookup('holdfast.platform.user', 'postgresql/replication', 'replicator') }}"
postgresql_replication_password: "{{ lookup('holdfast.platform.secret', 'postgresql/replication') }}"

# Of the role that rewinds a former leader.
postgresql_rewind_password: "{{ lookup('holdfast.platform.secret', 'postgresql/rewind') }}"

# Of the role with which PgBouncer looks up passwords, and its name.
postgresql_pgbouncer_user: "{{ lookup('holdfast.platform.user', 'postgresql/pgbouncer', 'pgbouncer') }}"
postgresql_pgbouncer_password: "{{ lookup('holdfast.platform.secret', 'postgresql/pgbouncer') }}"

# Of Patroni's REST interface.
postgresql_patroni_password: "{{ lookup('holdfast.platform.secret', 'postgresql/patroni') }}"

# Rotation
# --------
# Phase that the verb `rotate` carries out; playbooks/rotate.yml sets it.
postgresql_rotation_phase: "{{ rotation_phase | default('added') }}"

# Whether the controller that is at work on one is known to be dead; `holdfast rotate SECRET -e rotate_take_over=true` sets it.
postgresql_rotation_take_over: "{{ rotate_take_over | default(false) }}"

# Whether certificates that are old get their successors; `holdfast rotate --due` sets it.
postgresql_rotation_due: "{{ rotate_due | default(false) }}"

# Seconds within which clients have to leave an old user; then the rotation stops, and goes on when it is run again.
postgresql_rotation_drain: 600

# Removal and upgrade
# -------------------
# Member that the verb `remove` takes out of the cluster, dead or alive; `holdfast remove HOST` sets it.
postgresql_remove_member: "{{ remove_host | default('') }}"

# Whether the removed member's data are deleted, too. They are kept otherwise.
postgresql_remove_data: false

# Seconds that a transaction may be open when an upgrade begins: the leader's switchover ends it.
postgresql_upgrade_longest_transaction: 300
