---
# Members
# -------
# Inventory group that contains the members of this cluster.
postgresql_group: postgresql

# Member hosts, each with `name`, `address`, `zone` and `fqdn`. Defaults to the hosts in postgresql_group.
postgresql_members: "{{ lookup('holdfast.platform.hosts', postgresql_group) }}"

# Cluster name, used as its key in etcd and as PostgreSQL's cluster_name. It cannot be changed later.
postgresql_cluster_name: "{{ site_name | default('holdfast') }}"

# PostgreSQL major version. Defaults to 18 if site_distribution is debian-testing or ubuntu-26.04, and otherwise to 17.
postgresql_version: "{{ {'debian-testing': 18, 'ubuntu-26.04': 18}[site_distribution | default('')] | default(17) }}"

# Additional packages for all members, such as extensions (postgresql-17-pgvector) and locales (locales-all).
postgresql_packages: []

# Ports
# -----
# PostgreSQL port. Only members connect to it.
postgresql_server_port: "{{ lookup('holdfast.platform.port', 'postgresql', 'server') }}"

# PgBouncer port on each member.
postgresql_pooled_port: "{{ lookup('holdfast.platform.port', 'postgresql', 'pooled') }}"

# Port on every member that routes clients to the leader's PgBouncer.
postgresql_leader_port: "{{ lookup('holdfast.platform.port', 'postgresql', 'leader') }}"

# Port on every member that routes clients to a replica's PgBouncer.
postgresql_replicas_port: "{{ lookup('holdfast.platform.port', 'postgresql', 'replicas') }}"

# Port of the Patroni REST API.
postgresql_patroni_port: "{{ lookup('holdfast.platform.port', 'postgresql', 'patroni') }}"

# Port for PostgreSQL, PgBouncer and HAProxy metrics. It is open only at sites where Prometheus scrapes it.
postgresql_haproxy_port: "{{ lookup('holdfast.platform.port', 'postgresql', 'haproxy') }}"

# Cluster
# -------
# Synchronous replication mode: `quorum` (any standby in the set acknowledges), `on` (named standbys) or `off`. With `quorum` or `on`, an acknowledged
# commit is on two members in two zones.
postgresql_synchronous_mode: quorum

# Number of standbys that must acknowledge a commit.
postgresql_synchronous_node_count: 1

# Whether to block writes when no standby is available to acknowledge them. Otherwise the last member keeps accepting writes, and Patroni does not
# fail over until a standby has caught up.
postgresql_synchronous_mode_strict: false

# Seconds that the leader can go without renewing its lease before a failover; at least postgresql_loop_wait + 2 * postgresql_retry_timeout. The default
# is Patroni's minimum, 20. Values from 10 to 19 enable the short lease, which patches Patroni. A cluster that already has it defaults to 12.
postgresql_ttl: "{{ 12 if __postgresql_keeps_short_lease else 20 }}"

# Seconds between cycles of Patroni's HA loop.
postgresql_loop_wait: 2

# Timeout in seconds for etcd and PostgreSQL operations. ttl must be at least loop_wait + 2 * retry_timeout.
postgresql_retry_timeout: 5

# Maximum lag, in bytes of WAL, at which a replica can still be promoted when replication is asynchronous.
postgresql_maximum_lag_on_failover: 1048576

# Server parameters
# -----------------
# Maximum number of connections to the server.
postgresql_max_connections: 200

# Memory for shared buffers.
postgresql_shared_buffers: 256MB

# Statements that take longer than this are logged.
postgresql_log_min_duration_statement: 1s

# Whether to log every client connection. HAProxy logs the source address and PgBouncer logs the user.
postgresql_log_connections: true

# Statement classes that pgAudit logs: ddl, role, write, read, function, misc, misc_set or all. An empty list disables pgAudit. Adding the first class
# or removing the last one causes a guarded rolling restart.
postgresql_audit: []

# Additional server parameters, which override the role's. Overrides of the parameters that TLS and backups depend on are rejected.
postgresql_parameters: {}

# Pools
# -----
# Maximum number of client connections per PgBouncer.
postgresql_pool_max_client_connections: 2000

# Maximum number of server connections per pool (one user and one database).
postgresql_pool_size: 20

# Maximum number of server connections per database, across all users.
postgresql_pool_max_database_connections: 60

# When a server connection is released to other clients: after each `transaction` or after each `session`.
postgresql_pool_mode: transaction

# Startup parameters that clients may send but that are ignored, so the settings of their role apply. Any others are rejected.
postgresql_pool_ignored_parameters:
  - search_path
  - statement_timeout
  - lock_timeout
  - idle_in_transaction_session_timeout
  - jit

# Databases
# ---------
# Databases by name, with owner, schemas and extensions. For the format, see `ansible-doc holdfast.platform.postgresql_state`.
postgresql_databases: {}

# Roles by name, in the format of the postgresql_state module. A role with `secret` gets its password from the site's secrets.
# An alternating secret yields the users `<name>_a` and `<name>_b`. The role itself then cannot log in, and holds the memberships and grants.
# The users act as that role unless their `role` setting names another, so neither owns the objects that it creates.
postgresql_roles: {}

# Privileges to grant to roles, in the format of the postgresql_state module.
postgresql_grants: []

# Additional pg_hba.conf rules, placed before the role's own, in the format of the holdfast.platform.pg_hba filter.
postgresql_hba: []

# Restore
# -------
# Recovery target time, with its time zone (2026-11-21 14:03:00+00:00). Without any target, the latest state is restored.
postgresql_restore_time: ""

# Recovery target transaction ID, instead of a time.
postgresql_restore_xid: ""

# Named restore point to recover to, instead of a time.
postgresql_restore_name: ""

# Whether recovery stops before postgresql_restore_xid, or before commits at exactly postgresql_restore_time.
postgresql_restore_exclusive: false

# Recovery target timeline, or 0 for the latest. History that an earlier restore abandoned is on the timeline before that restore.
postgresql_restore_timeline: 0

# Label of the backup to restore from. Defaults to the latest backup before the target.
postgresql_restore_set: ""

# Whether to pause at the recovery target, on one member, for inspection. Rerun the command without this setting to continue.
postgresql_restore_inspect: false

# Whether to abort a restore that has started but has not been promoted yet.
postgresql_restore_abandon: false

# Backups
# -------
# Backup stores, each of which receives every backup. Defaults to the site's backup stores and off-site bucket.
# An empty list disables backups and WAL archiving.
postgresql_backup_stores: "{{ lookup('holdfast.platform.backup_repositories', 'postgresql') }}"

# Hours between full backups. WAL is archived continuously in between.
postgresql_backup_every: 6

# Point-in-time recovery window, in days.
postgresql_backup_days: 7

# Days to retain the first full backup of each week.
postgresql_backup_weekly_days: 90

# Bytes of WAL to queue for a backup store that is down. Beyond this, archiving continues to the other stores only.
postgresql_backup_hold: 536870912

# Bytes of WAL to queue when all backup stores are down. Beyond this, the server drops WAL and continues without archiving.
postgresql_backup_limit: 8589934592

# Number of processes that compress and upload a backup.
postgresql_backup_processes: 1

# SSH key that the members use to log in to the backup stores.
postgresql_backup_key: "{{ lookup('holdfast.platform.secret', 'postgresql/backup_ssh') }}"

# Passphrase that encrypts the backups.
postgresql_backup_passphrase: "{{ lookup('holdfast.platform.secret', 'postgresql/backup') }}"

# Standby site
# ------------
# Seconds for which the active site keeps taking writes while it can reach neither its standby nor the off-site bucket; at least 20. With 0, it never
# stops, and an unplanned failover needs `--fenced`.
postgresql_standby_lease: 30

# Phase that the `failover` entry point runs. Set by playbooks/failover.yml.
postgresql_failover_phase: "{{ failover_phase | default('plan') }}"

# Whether a failover stops the other site first, and loses no write. Set by `holdfast failover --planned`.
postgresql_failover_planned: "{{ failover_planned | default(false) }}"

# Whether the other site is known to be off. Set by `holdfast failover --fenced`.
postgresql_failover_fenced: "{{ failover_fenced | default(false) }}"

# Drill
# -----
# Queries to check on the restored instance, each with `database`, `query` and `expect` (the first value of the first row, as a string).
postgresql_drill_queries: []

# Unix time at which provisioning of the drill host started, or 0 if the host already existed. Used in the drill results.
postgresql_drill_begun: 0

# Access to etcd
# --------------
# Base URLs of the etcd members. Defaults to the hosts in the etcd group.
postgresql_etcd_endpoints: >-
  {{ lookup('holdfast.platform.hosts', 'etcd') | holdfast.platform.endpoints(lookup('holdfast.platform.port', 'etcd', 'client')) }}

# Patroni's user name in etcd.
postgresql_etcd_user: "{{ lookup('holdfast.platform.user', 'postgresql/etcd', 'postgresql') }}"

# Patroni's password in etcd.
postgresql_etcd_password: "{{ lookup('holdfast.platform.secret', 'postgresql/etcd') }}"

# Prefix of Patroni's keys in etcd.
postgresql_etcd_prefix: /holdfast/postgresql/

# Passwords
# ---------
# Password of the postgres superuser.
postgresql_superuser_password: "{{ lookup('holdfast.platform.secret', 'postgresql/superuser') }}"

# Name of the role for streaming replication.
postgresql_replication_user: "{{ lookup('holdfast.platform.user', 'postgresql/replication', 'replicator') }}"

# Password of the role for streaming replication.
postgresql_replication_password: "{{ lookup('holdfast.platform.secret', 'postgresql/replication') }}"

# Password of the role that rewinds a former leader so that it can rejoin as a replica.
postgresql_rewind_password: "{{ lookup('holdfast.platform.secret', 'postgresql/rewind') }}"

# Name of the role that PgBouncer uses to look up passwords.
postgresql_pgbouncer_user: "{{ lookup('holdfast.platform.user', 'postgresql/pgbouncer', 'pgbouncer') }}"

# Password of the role that PgBouncer uses to look up passwords.
postgresql_pgbouncer_password: "{{ lookup('holdfast.platform.secret', 'postgresql/pgbouncer') }}"

# Password of the Patroni REST API.
postgresql_patroni_password: "{{ lookup('holdfast.platform.secret', 'postgresql/patroni') }}"

# Rotation
# --------
# Phase that the `rotate` entry point runs. Set by playbooks/rotate.yml.
postgresql_rotation_phase: "{{ rotation_phase | default('added') }}"

# Whether to break the rotation lock of a controller that is known to be dead. Set by `holdfast rotate SECRET -e rotate_take_over=true`.
postgresql_rotation_take_over: "{{ rotate_take_over | default(false) }}"

# Whether to renew certificates that are due for renewal. Set by `holdfast rotate --due`.
postgresql_rotation_due: "{{ rotate_due | default(false) }}"

# Seconds to wait for clients to disconnect from the old user. After this timeout the rotation stops, and a rerun resumes it.
postgresql_rotation_drain: 600

# Removal and upgrade
# -------------------
# Member that the `remove` entry point removes from the cluster, whether it is running or not. Set by `holdfast remove HOST`.
postgresql_remove_member: "{{ remove_host | default('') }}"

# Whether to also delete the removed member's data. By default it is kept.
postgresql_remove_data: false

# Maximum age in seconds of an open transaction when an upgrade starts. The switchover aborts open transactions.
postgresql_upgrade_longest_transaction: 300

# The major version to upgrade to, with downtime. It must equal postgresql_version; 0 selects a rolling upgrade. Set it on the command line only.
postgresql_upgrade_to: 0

# Whether a major upgrade only installs the packages and runs its preflight checks.
postgresql_upgrade_preflight: false

# Whether to roll back the latest major upgrade. Set it on the command line only.
postgresql_upgrade_rollback: false
