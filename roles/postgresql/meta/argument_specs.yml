---
argument_specs:
  main:
    short_description: Bootstrap a PostgreSQL cluster or converge it to the declared state
    description: The variables in defaults/main.yml, with their types.
    options:
      postgresql_group:
        description: Inventory group that contains the members of this cluster.
        type: str
        default: postgresql
      postgresql_members:
        description: Member hosts, each with name, address, zone and fqdn. Defaults to the hosts in postgresql_group.
        type: list
        elements: dict
      postgresql_cluster_name:
        description: Cluster name, used as its key in etcd and as PostgreSQL's cluster_name. It cannot be changed later.
        type: str
        default: site_name | default('holdfast')
      postgresql_version:
        description: PostgreSQL major version. Defaults to 18 if site_distribution is debian-testing or ubuntu-26.04, and
          otherwise to 17.
        type: int
        default: 17
      postgresql_packages:
        description: Additional packages for all members, such as extensions (postgresql-17-pgvector) and locales (locales-all).
        type: list
        elements: str
        default: []
      postgresql_server_port:
        description: PostgreSQL port. Only members connect to it.
        type: int
        default: 5432
      postgresql_pooled_port:
        description: PgBouncer port on each member.
        type: int
        default: 6432
      postgresql_leader_port:
        description: Port on every member that routes clients to the leader's PgBouncer.
        type: int
        default: 5000
      postgresql_replicas_port:
        description: Port on every member that routes clients to a replica's PgBouncer.
        type: int
        default: 5001
      postgresql_patroni_port:
        description: Port of the Patroni REST API.
        type: int
        default: 8008
      postgresql_haproxy_port:
        description: Port for PostgreSQL, PgBouncer and HAProxy metrics. It is open only at sites where Prometheus scrapes
          it.
        type: int
        default: 8404
      postgresql_synchronous_mode:
        description: 'Synchronous replication mode: quorum (any standby in the set acknowledges), on (named standbys) or off.
          With quorum or on, an acknowledged commit is on two members in two zones.'
        type: str
        choices:
          - quorum
          - 'on'
          - 'off'
        default: quorum
      postgresql_synchronous_node_count:
        description: Number of standbys that must acknowledge a commit.
        type: int
        default: 1
      postgresql_synchronous_mode_strict:
        description: Whether to block writes when no standby is available to acknowledge them. Otherwise the last member keeps
          accepting writes, and Patroni does not fail over until a standby has caught up.
        type: bool
        default: false
      postgresql_ttl:
        description: Seconds that the leader can go without renewing its lease before a failover; at least postgresql_loop_wait
          + 2 * postgresql_retry_timeout. The default is Patroni's minimum, 20. Values from 10 to 19 enable the short lease,
          which patches Patroni. A cluster that already has it defaults to 12.
        type: int
        default: 20
      postgresql_loop_wait:
        description: Seconds between cycles of Patroni's HA loop.
        type: int
        default: 2
      postgresql_retry_timeout:
        description: Timeout in seconds for etcd and PostgreSQL operations. ttl must be at least loop_wait + 2 * retry_timeout.
        type: int
        default: 5
      postgresql_maximum_lag_on_failover:
        description: Maximum lag, in bytes of WAL, at which a replica can still be promoted when replication is asynchronous.
        type: int
        default: 1048576
      postgresql_max_connections:
        description: Maximum number of connections to the server.
        type: int
        default: 200
      postgresql_shared_buffers:
        description: Memory for shared buffers.
        type: str
        default: 256MB
      postgresql_log_min_duration_statement:
        description: Statements that take longer than this are logged.
        type: str
        default: 1s
      postgresql_log_connections:
        description: Whether to log every client connection. HAProxy logs the source address and PgBouncer logs the user.
        type: bool
        default: true
      postgresql_audit:
        description: 'Statement classes that pgAudit logs: ddl, role, write, read, function, misc, misc_set or all. An empty
          list disables pgAudit. Adding the first class or removing the last one causes a guarded rolling restart.'
        type: list
        elements: str
        choices:
          - ddl
          - role
          - write
          - read
          - function
          - misc
          - misc_set
          - all
        default: []
      postgresql_parameters:
        description: Additional server parameters, which override the role's. Overrides of the parameters that TLS and backups
          depend on are rejected.
        type: dict
        default: {}
      postgresql_pool_max_client_connections:
        description: Maximum number of client connections per PgBouncer.
        type: int
        default: 2000
      postgresql_pool_size:
        description: Maximum number of server connections per pool (one user and one database).
        type: int
        default: 20
      postgresql_pool_max_database_connections:
        description: Maximum number of server connections per database, across all users.
        type: int
        default: 60
      postgresql_pool_mode:
        description: 'When a server connection is released to other clients: after each transaction or after each session.'
        type: str
        choices:
          - transaction
          - session
        default: transaction
      postgresql_pool_ignored_parameters:
        description: Startup parameters that clients may send but that are ignored, so the settings of their role apply. Any
          others are rejected.
        type: list
        elements: str
        default:
          - search_path
          - statement_timeout
          - lock_timeout
          - idle_in_transaction_session_timeout
          - jit
      postgresql_databases:
        description: Databases by name, with owner, schemas and extensions. For the format, see ansible-doc holdfast.platform.postgresql_state.
        type: dict
        default: {}
      postgresql_roles:
        description: Roles by name, in the format of the postgresql_state module. A role with `secret` gets its password from
          the site's secrets. An alternating secret yields the users `<name>_a` and `<name>_b`. The role itself then cannot log
          in, and holds the memberships and grants. The users act as that role unless their `role` setting names another, so neither
          owns the objects that it creates.
        type: dict
        no_log: false
        default: {}
      postgresql_grants:
        description: Privileges to grant to roles, in the format of the postgresql_state module.
        type: list
        elements: dict
        default: []
      postgresql_hba:
        description: Additional pg_hba.conf rules, placed before the role's own, in the format of the holdfast.platform.pg_hba
          filter.
        type: list
        elements: dict
        default: []
      postgresql_restore_time:
        description: Recovery target time, with its time zone (2026-11-21 14:03:00+00:00). Without any target, the latest
          state is restored.
        type: str
        default: ''
      postgresql_restore_xid:
        description: Recovery target transaction ID, instead of a time.
        type: str
        default: ''
      postgresql_restore_name:
        description: Named restore point to recover to, instead of a time.
        type: str
        default: ''
      postgresql_restore_exclusive:
        description: Whether recovery stops before postgresql_restore_xid, or before commits at exactly postgresql_restore_time.
        type: bool
        default: false
      postgresql_restore_timeline:
        description: Recovery target timeline, or 0 for the latest. History that an earlier restore abandoned is on the timeline
          before that restore.
        type: int
        default: 0
      postgresql_restore_set:
        description: Label of the backup to restore from. Defaults to the latest backup before the target.
        type: str
        default: ''
      postgresql_restore_inspect:
        description: Whether to pause at the recovery target, on one member, for inspection. Rerun the command without this
          setting to continue.
        type: bool
        default: false
      postgresql_restore_abandon:
        description: Whether to abort a restore that has started but has not been promoted yet.
        type: bool
        default: false
      postgresql_backup_stores:
        description: Backup stores, each of which receives every backup. Defaults to the site's backup stores and off-site
          bucket. An empty list disables backups and WAL archiving.
        type: list
        elements: dict
      postgresql_backup_every:
        description: Hours between full backups. WAL is archived continuously in between.
        type: int
        default: 6
      postgresql_backup_days:
        description: Point-in-time recovery window, in days.
        type: int
        default: 7
      postgresql_backup_weekly_days:
        description: Days to retain the first full backup of each week.
        type: int
        default: 90
      postgresql_backup_hold:
        description: Bytes of WAL to queue for a backup store that is down. Beyond this, archiving continues to the other
          stores only.
        type: int
        default: 536870912
      postgresql_backup_limit:
        description: Bytes of WAL to queue when all backup stores are down. Beyond this, the server drops WAL and continues
          without archiving.
        type: int
        default: 8589934592
      postgresql_backup_processes:
        description: Number of processes that compress and upload a backup.
        type: int
        default: 1
      postgresql_backup_key:
        description: SSH key that the members use to log in to the backup stores.
        type: str
        no_log: true
        default: lookup('holdfast.platform.secret', 'postgresql/backup_ssh')
      postgresql_backup_passphrase:
        description: Passphrase that encrypts the backups.
        type: str
        no_log: true
        default: lookup('holdfast.platform.secret', 'postgresql/backup')
      postgresql_standby_lease:
        description: Seconds for which the active site keeps taking writes while it can reach neither its standby nor
          the off-site bucket; at least 20. With 0, it never stops, and an unplanned failover needs `--fenced`.
        type: int
        default: 30
      postgresql_failover_phase:
        description: Phase that the `failover` entry point runs. Set by playbooks/failover.yml.
        type: str
        choices:
          - inspect
          - plan
          - promote
          - finish
        default: plan
      postgresql_failover_planned:
        description: Whether a failover stops the other site first, and loses no write. Set by `holdfast failover
          --planned`.
        type: bool
        default: false
      postgresql_failover_fenced:
        description: Whether the other site is known to be off. Set by `holdfast failover --fenced`.
        type: bool
        default: false
      postgresql_drill_queries:
        description: Queries to check on the restored instance, each with database, query and expect (the first value of the
          first row, as a string).
        type: list
        elements: dict
        default: []
      postgresql_drill_begun:
        description: Unix time at which provisioning of the drill host started, or 0 if the host already existed. Used in
          the drill results.
        type: float
        default: 0
      postgresql_etcd_endpoints:
        description: Base URLs of the etcd members. Defaults to the hosts in the etcd group.
        type: list
        elements: str
      postgresql_etcd_user:
        description: Patroni's user name in etcd.
        type: str
        default: lookup('holdfast.platform.user', 'postgresql/etcd', 'postgresql')
      postgresql_etcd_password:
        description: Patroni's password in etcd.
        type: str
        no_log: true
        default: lookup('holdfast.platform.secret', 'postgresql/etcd')
      postgresql_etcd_prefix:
        description: Prefix of Patroni's keys in etcd.
        type: str
        default: /holdfast/postgresql/
      postgresql_superuser_password:
        description: Password of the postgres superuser.
        type: str
        no_log: true
        default: lookup('holdfast.platform.secret', 'postgresql/superuser')
      postgresql_replication_user:
        description: Name of the role for streaming replication.
        type: str
        default: lookup('holdfast.platform.user', 'postgresql/replication', 'replicator')
      postgresql_replication_password:
        description: Password of the role for streaming replication.
        type: str
        no_log: true
        default: lookup('holdfast.platform.secret', 'postgresql/replication')
      postgresql_rewind_password:
        description: Password of the role that rewinds a former leader so that it can rejoin as a replica.
        type: str
        no_log: true
        default: lookup('holdfast.platform.secret', 'postgresql/rewind')
      postgresql_pgbouncer_user:
        description: Name of the role that PgBouncer uses to look up passwords.
        type: str
        default: lookup('holdfast.platform.user', 'postgresql/pgbouncer', 'pgbouncer')
      postgresql_pgbouncer_password:
        description: Password of the role that PgBouncer uses to look up passwords.
        type: str
        no_log: true
        default: lookup('holdfast.platform.secret', 'postgresql/pgbouncer')
      postgresql_patroni_password:
        description: Password of the Patroni REST API.
        type: str
        no_log: true
        default: lookup('holdfast.platform.secret', 'postgresql/patroni')
      postgresql_rotation_phase:
        description: Phase that the rotate entry point runs. Set by playbooks/rotate.yml.
        type: str
        choices:
          - added
          - verified
          - switched
          - drained
          - retired
        default: added
      postgresql_rotation_take_over:
        description: Whether to break the rotation lock of a controller that is known to be dead. Set by holdfast rotate SECRET
          -e rotate_take_over=true.
        type: bool
        default: false
      postgresql_rotation_due:
        description: Whether to renew certificates that are due for renewal. Set by holdfast rotate --due.
        type: bool
        default: false
      postgresql_rotation_drain:
        description: Seconds to wait for clients to disconnect from the old user. After this timeout the rotation stops, and
          a rerun resumes it.
        type: int
        default: 600
      postgresql_remove_member:
        description: Member that the remove entry point removes from the cluster, whether it is running or not. Set by holdfast
          remove HOST.
        type: str
        default: remove_host | default('')
      postgresql_remove_data:
        description: Whether to also delete the removed member's data. By default it is kept.
        type: bool
        default: false
      postgresql_upgrade_longest_transaction:
        description: Maximum age in seconds of an open transaction when an upgrade starts. The switchover aborts open transactions.
        type: int
        default: 300
      postgresql_upgrade_to:
        description: The major version to upgrade to, with downtime. It must equal postgresql_version; 0 selects a rolling
          upgrade. Set it on the command line only.
        type: int
        version_added: 1.0.0
        default: 0
      postgresql_upgrade_preflight:
        description: Whether a major upgrade only installs the packages and runs its preflight checks.
        type: bool
        version_added: 1.0.0
        default: false
      postgresql_upgrade_rollback:
        description: Whether to roll back the latest major upgrade. Set it on the command line only.
        type: bool
        version_added: 1.0.0
        default: false
  backup:
    short_description: Take a full backup to every backup store now
    description: Uses the variables of the main entry point.
    options: {}
  verify:
    short_description: Check a PostgreSQL cluster from a client's perspective
    description: Read-only. Uses the variables of the main entry point.
    options: {}
  prepare:
    short_description: Install and configure PostgreSQL without starting it
    description: Takes the variables of the main entry point. Afterwards, empty hosts can be restored.
    options: {}
  restore:
    short_description: Restore the cluster to the latest state, a point in time, a transaction or a restore point
    description: Uses the variables of the main entry point, mainly those in the Restore section. Requires all members.
    options: {}
  failover:
    short_description: Run one phase of a failover from the other site of a standby pair
    description: Uses the variables of the main entry point, mainly those in the Standby site section. Safe to rerun.
    options: {}
  remove:
    short_description: Remove a member from a PostgreSQL cluster
    description: Uses the variables of the main entry point. The member may be down.
    options: {}
  upgrade:
    short_description: Upgrade the packages of a PostgreSQL cluster to their latest versions
    description: Uses the variables of the main entry point. Upgrades one member at a time, the leader last, within the major
      version. With postgresql_upgrade_to, performs a major upgrade instead.
  drill:
    short_description: Restore the latest backup to a non-member host, verify it, and remove it
    description: Uses the variables of the main entry point, mainly those in the Drill section.
    options: {}
  rotate:
    short_description: Rotate the secrets of a PostgreSQL cluster
    description: Uses the variables of the main entry point. Safe to rerun.
    options: {}
