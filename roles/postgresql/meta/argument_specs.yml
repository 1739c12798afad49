---
argument_specs:
  main:
    short_description: Form a PostgreSQL cluster or keep it as declared
    description: The variables of defaults/main.yml, with their types.
    options:
      postgresql_group:
        description: Inventory group that holds the members of this cluster.
        type: str
        default: postgresql
      postgresql_members:
        description: 'Hosts that are members: name, address, zone and fqdn each. By default those of postgresql_group.'
        type: list
        elements: dict
      postgresql_cluster_name:
        description: 'Name of the cluster: its key in etcd, and what PostgreSQL shows as cluster_name. It can''t change later.'
        type: str
        default: site_name | default('holdfast')
      postgresql_version:
        description: Major version of PostgreSQL.
        type: int
        default: 17
      postgresql_packages:
        description: Further packages on all members, such as those of extensions, postgresql-17-pgvector, and of locales,
          locales-all.
        type: list
        elements: str
        default: []
      postgresql_server_port:
        description: Port of PostgreSQL. Only members connect to it.
        type: int
        default: 5432
      postgresql_pooled_port:
        description: Port of PgBouncer on each member.
        type: int
        default: 6432
      postgresql_leader_port:
        description: Port that leads clients to the leader, on every member.
        type: int
        default: 5000
      postgresql_replicas_port:
        description: Port that leads clients to a replica, on every member.
        type: int
        default: 5001
      postgresql_patroni_port:
        description: Port of Patroni's REST interface.
        type: int
        default: 8008
      postgresql_haproxy_port:
        description: Port of the metrics of PostgreSQL, PgBouncer and HAProxy. It is open where somebody asks, at sites with
          Prometheus.
        type: int
        default: 8404
      postgresql_synchronous_mode:
        description: 'Synchronous replication: quorum (any standby of the set acknowledges), on (named standbys) or off. With
          quorum or on a commit that was acknowledged is on two members in two zones.'
        type: str
        choices:
          - quorum
          - 'on'
          - 'off'
        default: quorum
      postgresql_synchronous_node_count:
        description: How many standbys have to acknowledge a commit.
        type: int
        default: 1
      postgresql_synchronous_mode_strict:
        description: Whether writes stop when no standby is left to acknowledge them. Without it, one lone member goes on
          writing, and Patroni lets nobody else take over until a standby has caught up.
        type: bool
        default: false
      postgresql_ttl:
        description: Seconds that a leader may be silent before another member takes over; at least 10, and at least loop_wait
          + 2 * retry_timeout.
        type: int
        default: 12
      postgresql_loop_wait:
        description: Seconds between two rounds of Patroni's loop.
        type: int
        default: 2
      postgresql_retry_timeout:
        description: Seconds that an operation against etcd or PostgreSQL may take; ttl has to be at least loop_wait + 2 *
          retry_timeout.
        type: int
        default: 5
      postgresql_maximum_lag_on_failover:
        description: Bytes of WAL that a replica may lack and still take over, when replication is not synchronous.
        type: int
        default: 1048576
      postgresql_max_connections:
        description: Most connections to the server.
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
        description: 'Whether each connection of a client is logged: HAProxy says where it came from, PgBouncer as whom.'
        type: bool
        default: true
      postgresql_audit:
        description: 'Statements that pgAudit writes into the log, by class. Empty: no pgAudit. The first class, and taking
          the last one away, restart the members under guard.'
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
        description: Further parameters. They win over those that this role sets; where it needs its own, for TLS and the
          backup stores, they are refused.
        type: dict
        default: {}
      postgresql_pool_max_client_connections:
        description: Most client connections of one PgBouncer.
        type: int
        default: 2000
      postgresql_pool_size:
        description: Connections to the server that one user may have to one database.
        type: int
        default: 20
      postgresql_pool_max_database_connections:
        description: Connections to the server that all users together may have to one database.
        type: int
        default: 60
      postgresql_pool_mode:
        description: When a connection to the server serves another client, after each transaction or after each session.
        type: str
        choices:
          - transaction
          - session
        default: transaction
      postgresql_pool_ignored_parameters:
        description: Settings that clients may name when they connect, without any effect. Others are refused.
        type: list
        elements: str
        default:
          - search_path
          - statement_timeout
          - lock_timeout
          - idle_in_transaction_session_timeout
          - jit
      postgresql_databases:
        description: Databases by name, with owner, schemas and extensions, as the module postgresql_state takes them (ansible-doc
          holdfast.platform.postgresql_state).
        type: dict
        default: {}
      postgresql_roles:
        description: Roles by name, as the module postgresql_state takes them. With secret, a role has its password from the
          site's secrets.
        type: dict
        no_log: false
        default: {}
      postgresql_grants:
        description: Rights of roles, as the module postgresql_state takes them.
        type: list
        elements: dict
        default: []
      postgresql_hba:
        description: Further rules of pg_hba.conf, before the role's own, in the shape of the filter holdfast.platform.pg_hba.
        type: list
        elements: dict
        default: []
      postgresql_restore_time:
        description: Time that a restore goes back to, with its zone (2026-11-21 14:03:00+00:00). Empty for the newest state.
        type: str
        default: ''
      postgresql_restore_xid:
        description: Transaction that a restore goes back to, in place of a time.
        type: str
        default: ''
      postgresql_restore_name:
        description: Restore point that a restore goes back to, in place of a time.
        type: str
        default: ''
      postgresql_restore_exclusive:
        description: Whether a restore ends before postgresql_restore_xid, or before what was committed at exactly postgresql_restore_time.
        type: bool
        default: false
      postgresql_restore_timeline:
        description: 'The timeline to follow when it is not the newest: number, 0 for the newest. What an earlier restore
          cut off is on the timeline before it.'
        type: int
        default: 0
      postgresql_restore_set:
        description: Label of the backup to begin with, when it is not the newest before the target.
        type: str
        default: ''
      postgresql_restore_inspect:
        description: Whether a restore stops at its target, on one member, so that a person can look. The same command without
          it goes on.
        type: bool
        default: false
      postgresql_restore_abandon:
        description: Give up a restore that was begun and not promoted yet.
        type: bool
        default: false
      postgresql_backup_stores:
        description: Stores that keep the copies, each one all of them. An empty list makes no backups. By default the site's
          backup stores.
        type: list
        elements: dict
      postgresql_backup_every:
        description: Hours between two full copies; the WAL between them is archived continuously.
        type: int
        default: 6
      postgresql_backup_days:
        description: Days within which every moment can be restored.
        type: int
        default: 7
      postgresql_backup_weekly_days:
        description: Days for which the first copy of each week is kept.
        type: int
        default: 90
      postgresql_backup_hold:
        description: Bytes of WAL that wait for a store that is down. With more, the other stores go on without it.
        type: int
        default: 536870912
      postgresql_backup_limit:
        description: Bytes of WAL that wait when all stores are down. With more, the server goes on without backups.
        type: int
        default: 8589934592
      postgresql_backup_processes:
        description: Processes that compress and send a copy.
        type: int
        default: 1
      postgresql_backup_key:
        description: Key with which the members log in to the stores.
        type: str
        no_log: true
        default: lookup('holdfast.platform.secret', 'postgresql/backup_ssh')
      postgresql_backup_passphrase:
        description: Passphrase that encrypts the copies.
        type: str
        no_log: true
        default: lookup('holdfast.platform.secret', 'postgresql/backup')
      postgresql_drill_queries:
        description: 'What the restored copy has to answer: database, query, and the first value of the first row, as text.'
        type: list
        elements: dict
        default: []
      postgresql_drill_begun:
        description: When somebody began to make the empty host of a drill, in seconds since 1970; 0 when it was there.
        type: float
        default: 0
      postgresql_etcd_endpoints:
        description: Base URLs of the etcd members. By default those of the group etcd.
        type: list
        elements: str
      postgresql_etcd_user:
        description: User of Patroni in etcd.
        type: str
        default: lookup('holdfast.platform.user', 'postgresql/etcd', 'postgresql')
      postgresql_etcd_password:
        description: Password of Patroni in etcd.
        type: str
        no_log: true
        default: lookup('holdfast.platform.secret', 'postgresql/etcd')
      postgresql_etcd_prefix:
        description: Prefix of Patroni's keys in etcd.
        type: str
        default: /holdfast/postgresql/
      postgresql_superuser_password:
        description: Password of the superuser postgres.
        type: str
        no_log: true
        default: lookup('holdfast.platform.secret', 'postgresql/superuser')
      postgresql_replication_user:
        description: Name of the role that replicas stream with.
        type: str
        default: lookup('holdfast.platform.user', 'postgresql/replication', 'replicator')
      postgresql_replication_password:
        description: Password of the role that replicas stream with.
        type: str
        no_log: true
        default: lookup('holdfast.platform.secret', 'postgresql/replication')
      postgresql_rewind_password:
        description: Password of the role with which a former leader joins as a replica.
        type: str
        no_log: true
        default: lookup('holdfast.platform.secret', 'postgresql/rewind')
      postgresql_pgbouncer_user:
        description: Name of the role with which PgBouncer looks up passwords.
        type: str
        default: lookup('holdfast.platform.user', 'postgresql/pgbouncer', 'pgbouncer')
      postgresql_pgbouncer_password:
        description: Password of the role with which PgBouncer looks up passwords.
        type: str
        no_log: true
        default: lookup('holdfast.platform.secret', 'postgresql/pgbouncer')
      postgresql_patroni_password:
        description: Password of Patroni's REST interface.
        type: str
        no_log: true
        default: lookup('holdfast.platform.secret', 'postgresql/patroni')
      postgresql_rotation_phase:
        description: Phase that the verb rotate carries out.
        type: str
        choices:
          - added
          - verified
          - switched
          - drained
          - retired
        default: added
      postgresql_rotation_take_over:
        description: Whether the controller that is at work on a rotation is known to be dead.
        type: bool
        default: false
      postgresql_rotation_due:
        description: Whether certificates that are old get their successors.
        type: bool
        default: false
      postgresql_rotation_drain:
        description: Seconds that a rotation waits for clients to leave the old user.
        type: int
        default: 600
      postgresql_remove_member:
        description: Member that the verb remove takes out of the cluster, dead or alive; holdfast remove HOST sets it.
        type: str
        default: remove_host | default('')
      postgresql_remove_data:
        description: Whether the removed member's data are deleted, too. They are kept otherwise.
        type: bool
        default: false
      postgresql_upgrade_longest_transaction:
        description: Seconds that a transaction may be open when an upgrade begins.
        type: int
        default: 300
  backup:
    short_description: Make a full copy in every store now
    description: Takes the variables of the entry point main.
    options: {}
  verify:
    short_description: Check a PostgreSQL cluster as its clients see it
    description: Reads only. Takes the variables of the entry point main.
    options: {}
  restore:
    short_description: Restore the cluster to the newest state, a time, a transaction or a restore point
    description: Takes the variables of the entry point main, those of the section Restore above all. Needs all members.
    options: {}
  remove:
    short_description: Take a member out of a PostgreSQL cluster
    description: Takes the variables of the entry point main. The member may be dead.
    options: {}
  upgrade:
    short_description: Bring the packages of a PostgreSQL cluster to their newest versions
    description: Takes the variables of the entry point main. One member at a time, the leader last; the major version stays.
  drill:
    short_description: Restore the newest backup onto a host that is no member, prove it, and remove it
    description: Takes the variables of the entry point main, those of the section Drill above all.
    options: {}
  rotate:
    short_description: The cluster's part in the rotation of its secrets
    description: Takes the variables of the entry point main. Can be run any number of times.
    options: {}
