---
argument_specs:
  main:
    short_description: Form an etcd cluster or keep it as declared
    description: The variables of defaults/main.yml, with their types.
    options:
      etcd_group:
        description: Inventory group that holds the members of this cluster.
        type: str
        default: etcd
      etcd_members:
        description: 'Hosts that are members: name, address, zone and fqdn each. By default those of etcd_group.'
        type: list
        elements: dict
      etcd_cluster_name:
        description: Name of the cluster. It keeps two clusters apart that reach each other; it can't change once the cluster
          is formed.
        type: str
        default: <site_name | default('holdfast')>-<etcd_group>
      etcd_client_port:
        description: Port where clients connect.
        type: int
        default: 2379
      etcd_peer_port:
        description: Port where the members talk to each other.
        type: int
        default: 2380
      etcd_heartbeat_interval:
        description: Milliseconds between heartbeats, 0.5 to 1.5 times the longest round trip between two members. Raise it
          together with etcd_election_timeout when zones are far from each other.
        type: int
        default: 100
      etcd_election_timeout:
        description: Milliseconds without a heartbeat after which members choose another leader; at least 10 heartbeats.
        type: int
        default: 1000
      etcd_quota_backend_bytes:
        description: Largest size of the database, in bytes. etcd stops writing when it is reached.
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
        description: Name of the administrator; it changes with each rotation.
        type: str
        default: lookup('holdfast.platform.user', 'etcd/root', 'root')
      etcd_root_password:
        description: Password of the administrator.
        type: str
        no_log: true
        default: lookup('holdfast.platform.secret', 'etcd/root')
      etcd_token_key:
        description: Key that signs the tokens of clients that have logged in; all members have the same.
        type: str
        no_log: true
        default: lookup('holdfast.platform.secret', 'etcd/token')
      etcd_users:
        description: 'Users beside the administrator: name, password (without one it may not log in), prefixes (of keys that
          it may read and write) and forget (patterns of keys that a restore leaves out) each. By default one for each service
          of the site that uses etcd.'
        type: list
        elements: dict
        no_log: false
      etcd_backup_repositories:
        description: 'Where copies go: name, address, port, user, known_hosts and every (seconds between two copies) of each
          store. An empty list makes no backups. By default the site''s backup stores.'
        type: list
        elements: dict
      etcd_backup_passphrase:
        description: Passphrase that encrypts the copies.
        type: str
        no_log: true
        default: lookup('holdfast.platform.secret', 'etcd/backup')
      etcd_backup_ssh_key:
        description: Private key with which the members log in to the backup stores.
        type: str
        no_log: true
        default: lookup('holdfast.platform.secret', 'etcd/backup_ssh')
      etcd_backup_calendar:
        description: When a copy is made, as systemd.time(7) writes it.
        type: str
        default: hourly
      etcd_backup_keep:
        description: How many copies are kept of each period.
        type: dict
        default:
          hourly: 24
          daily: 7
          weekly: 4
          monthly: 12
      etcd_restore_time:
        description: 'Copy that the verb restore takes: its id, or a time (the newest copy before it); empty is the newest.'
        type: str
        default: ''
      etcd_restore_forget:
        description: Keys that a restore leaves out, as shell patterns. Keys that belong to a lease are always left out. By
          default those that etcd_users name under forget.
        type: list
        elements: str
      etcd_rotation_phase:
        description: Phase that the verb rotate carries out.
        type: str
        choices:
          - added
          - verified
          - switched
          - drained
          - retired
        default: added
      etcd_rotation_take_over:
        description: Whether the controller that is at work on a rotation is known to be dead.
        type: bool
        default: false
      etcd_rotation_due:
        description: Whether certificates that are old get their successors.
        type: bool
        default: false
      etcd_remove_member:
        description: Member that the verb remove takes out of the cluster, dead or alive; holdfast remove HOST sets it.
        type: str
        default: remove_host | default('')
      etcd_remove_data:
        description: Whether the removed member's data are deleted, too. They are kept otherwise.
        type: bool
        default: false
  verify:
    short_description: Check an etcd cluster
    description: Reads only. Takes the variables of the entry point main.
    options: {}
  backup:
    short_description: Copy an etcd cluster now
    description: Takes the variables of the entry point main. What the timer on the members does every hour.
    options: {}
  restore:
    short_description: Bring an etcd cluster back from a copy
    description: Takes the variables of the entry point main. All members at once; their old data are kept aside.
    options: {}
  rotate:
    short_description: The part of an etcd cluster in a rotation
    description: Takes the variables of the entry point main. Can be run any number of times.
    options: {}
  upgrade:
    short_description: Bring the packages of an etcd cluster to their newest versions
    description: Takes the variables of the entry point main. A copy first, then one member at a time, the leader last.
    options: {}
  remove:
    short_description: Take a member out of an etcd cluster
    description: Takes the variables of the entry point main. The member may be dead, or gone from the inventory.
    options: {}
