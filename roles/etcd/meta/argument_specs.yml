---
argument_specs:
  main:
    short_description: Bootstrap or reconcile an etcd cluster
    description: The variables of defaults/main.yml, with their types.
    options:
      etcd_group:
        description: Inventory group that contains the members of this cluster.
        type: str
        default: etcd
      etcd_members:
        description: The member hosts, each with name, address, zone and fqdn. Defaults to the hosts in etcd_group.
        type: list
        elements: dict
      etcd_cluster_name:
        description: Name of the cluster. It separates clusters that can reach each other, and cannot be changed after the
          bootstrap.
        type: str
        default: <site_name | default('holdfast')>-<etcd_group>
      etcd_client_port:
        description: Port for client connections.
        type: int
        default: 2379
      etcd_peer_port:
        description: Port for peer connections between members.
        type: int
        default: 2380
      etcd_heartbeat_interval:
        description: Heartbeat interval in milliseconds. The etcd tuning guide recommends 0.5 to 1.5 times the longest round
          trip between two members. Raise it together with etcd_election_timeout when zones or sites are far apart.
        type: int
        default: 100
      etcd_election_timeout:
        description: Milliseconds without a heartbeat before a follower starts an election. Must be at least 10 heartbeat
          intervals.
        type: int
        default: 1000
      etcd_quota_backend_bytes:
        description: Maximum database size in bytes. etcd refuses writes when the database reaches it.
        type: int
        default: 2147483648
      etcd_auto_compaction_retention:
        description: How long old revisions are kept.
        type: str
        default: 1h
      etcd_snapshot_count:
        description: Number of committed transactions after which a member writes a snapshot.
        type: int
        default: 10000
      etcd_root_user:
        description: Name of the administrator. The name changes with each rotation.
        type: str
        default: lookup('holdfast.platform.user', 'etcd/root', 'root')
      etcd_root_password:
        description: Password of the administrator.
        type: str
        no_log: true
        default: lookup('holdfast.platform.secret', 'etcd/root')
      etcd_token_key:
        description: Key that signs client auth tokens. It is the same on all members.
        type: str
        no_log: true
        default: lookup('holdfast.platform.secret', 'etcd/token')
      etcd_users:
        description: Users other than the administrator, each with name, password (without one, the user cannot log in), prefixes
          (key prefixes that it can read and write) and forget (patterns of keys that a restore excludes). Defaults to one
          user for each service of the site that uses etcd.
        type: list
        elements: dict
        no_log: false
      etcd_wait_for_token_expiry:
        description: Whether a run waits a minute after it changed users, until the old auth tokens have expired. Patroni
          logs in again only then, unless it is 4.0.8, 4.1.1 or newer.
        type: bool
        default: true
      etcd_backup_repositories:
        description: Backup repositories, each with name, address, port, user, known_hosts and every (the backup interval
          in seconds). An empty list disables backups. Defaults to the site's backup stores.
        type: list
        elements: dict
      etcd_backup_passphrase:
        description: Passphrase that encrypts the backups.
        type: str
        no_log: true
        default: lookup('holdfast.platform.secret', 'etcd/backup')
      etcd_backup_ssh_key:
        description: Private key with which the members log in to the backup stores.
        type: str
        no_log: true
        default: lookup('holdfast.platform.secret', 'etcd/backup_ssh')
      etcd_backup_calendar:
        description: Backup schedule, as a systemd.time(7) calendar expression.
        type: str
        default: hourly
      etcd_backup_keep:
        description: Number of backups to keep for each period.
        type: dict
        default:
          hourly: 24
          daily: 7
          weekly: 4
          monthly: 12
      etcd_restore_time:
        description: 'Backup to restore: a backup ID, or a time (the latest backup before it). An empty string selects the
          latest backup.'
        type: str
        default: ''
      etcd_restore_forget:
        description: Keys that a restore excludes, as shell patterns, such as stale keys that decide who can become the leader.
          Keys attached to a lease are always excluded. Defaults to the forget patterns of etcd_users.
        type: list
        elements: str
      etcd_rotation_phase:
        description: Phase that the rotate operation performs.
        type: str
        choices:
          - added
          - verified
          - switched
          - drained
          - retired
        default: added
      etcd_rotation_take_over:
        description: Whether to break the lock of a rotation whose controller is known to be dead.
        type: bool
        default: false
      etcd_rotation_due:
        description: Whether to renew certificates that are due for renewal.
        type: bool
        default: false
      etcd_remove_member:
        description: Member that the remove operation removes from the cluster, whether it is up or down; holdfast remove
          HOST sets it.
        type: str
        default: remove_host | default('')
      etcd_remove_data:
        description: Whether to also delete the removed member's data. By default, the data is kept.
        type: bool
        default: false
  verify:
    short_description: Check an etcd cluster
    description: Read-only. Takes the variables of the main entry point.
    options: {}
  backup:
    short_description: Back up an etcd cluster now
    description: Takes the variables of the main entry point. Takes the same backup as the hourly timer on the members.
    options: {}
  prepare:
    short_description: Install and configure etcd without starting it
    description: Takes the variables of the main entry point. Afterwards, empty hosts can be restored.
    options: {}
  restore:
    short_description: Restore an etcd cluster from a backup
    description: Takes the variables of the main entry point. Restores all members at once, and keeps their previous data.
    options: {}
  rotate:
    short_description: Perform a rotation phase on an etcd cluster
    description: Takes the variables of the main entry point. Safe to rerun.
    options: {}
  upgrade:
    short_description: Upgrade the packages of an etcd cluster to their latest versions
    description: Takes the variables of the main entry point. Takes a backup, then upgrades one member at a time, with the
      leader last.
    options: {}
  remove:
    short_description: Remove a member from an etcd cluster
    description: Takes the variables of the main entry point. The member may be down, or no longer in the inventory.
    options: {}
  drill:
    short_description: Test the latest backup of an etcd cluster
    description: Takes the variables of the main entry point. Restores to a temporary server on one member, and removes it.
    options: {}
