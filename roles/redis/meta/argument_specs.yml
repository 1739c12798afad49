---
argument_specs:
  main:
    short_description: Form a Redis cluster or keep it as declared
    description: The variables of defaults/main.yml, with their types.
    options:
      redis_group:
        description: Inventory group that holds the members of this cluster.
        type: str
        default: redis
      redis_members:
        description: 'Hosts that are members: name, address, zone and fqdn each. By default those of redis_group.'
        type: list
        elements: dict
      redis_cluster_name:
        description: Name by which clients ask the Sentinels for the cluster. It can't change once the cluster is formed.
        type: str
        default: site_name | default('holdfast')
      redis_topology:
        description: 'sentinel: one primary with all data, its replicas, and Sentinels that replace it. cluster: the data
          divided over several primaries with a replica each, six members in three zones at least. It can''t change once there
          are data.'
        type: str
        choices:
          - sentinel
          - cluster
        default: sentinel
      redis_cluster_replicas:
        description: Replicas of each primary when redis_topology is cluster. Members beyond that become further replicas.
        type: int
        default: 1
      redis_server_port:
        description: Port of the servers.
        type: int
        default: 6379
      redis_sentinel_port:
        description: Port of the Sentinels.
        type: int
        default: 26379
      redis_bus_port:
        description: Port by which members talk to each other when redis_topology is cluster.
        type: int
        default: 16379
      redis_metrics_port:
        description: Port of the exporter, which gives Redis' metrics. It runs where somebody asks, at sites with Prometheus.
        type: int
        default: 9121
      redis_maxmemory:
        description: Memory that the data of each member may take.
        type: str
        default: 512mb
      redis_maxmemory_policy:
        description: What happens when the memory is full. allkeys-lru deletes what was not used for long, as a cache should;
          noeviction refuses writes.
        type: str
        default: allkeys-lru
      redis_appendfsync:
        description: 'When the append-only file is brought to disk: everysec (a crash loses a second at most), always or no.'
        type: str
        default: everysec
      redis_save:
        description: When a snapshot is written, as seconds and changes, in turn.
        type: str
        default: 3600 1 300 100 60 10000
      redis_min_replicas_to_write:
        description: Replicas that have to be connected, or the primary takes no writes. With 0 a primary that is alone goes
          on, and may lose all of that. 0 by default when redis_topology is cluster.
        type: int
        default: 1
      redis_min_replicas_max_lag:
        description: Seconds after which a replica that says nothing does not count. A primary that is cut off may lose the
          writes of this time and two seconds more.
        type: int
        default: 5
      redis_down_after:
        description: Milliseconds without an answer after which a Sentinel, or the other members of a cluster, take a member
          for down.
        type: int
        default: 5000
      redis_failover_timeout:
        description: Milliseconds that the steps of a failover may take.
        type: int
        default: 30000
      redis_guard_lag:
        description: Bytes that a replica may be behind when another member has to stop.
        type: int
        default: 1048576
      redis_settings:
        description: Other settings of redis.conf, by name. Those that a running server can change need no restart; what the
          cluster stands on is refused.
        type: dict
        default: {}
      redis_users:
        description: What applications log in with, by name, as P(holdfast.platform.redis_users#lookup) takes them.
        type: dict
        no_log: false
        default: {}
      redis_admin_passwords:
        description: Passwords of the administrator that may be in force; the first is today's. By default the site's secret
          redis/admin.
        type: list
        elements: str
        no_log: true
      redis_replica_password:
        description: Password with which replicas log in at their primary.
        type: str
        no_log: true
        default: lookup('holdfast.platform.secret', 'redis/replica')
      redis_sentinel_password:
        description: Password with which Sentinels log in at servers and at each other.
        type: str
        no_log: true
        default: lookup('holdfast.platform.secret', 'redis/sentinel')
      redis_etcd_endpoints:
        description: Base URLs of the etcd members, where the lock lies that lets one member at a time stop. By default those
          of the group etcd, if the site has one.
        type: list
        elements: str
      redis_etcd_user:
        description: User in etcd with which a run takes the lock of this cluster.
        type: str
        default: lookup('holdfast.platform.user', 'redis/etcd', 'redis')
      redis_etcd_password:
        description: Password of redis_etcd_user in etcd.
        type: str
        no_log: true
        default: lookup('holdfast.platform.secret', 'redis/etcd')
      redis_etcd_prefix:
        description: Prefix of the keys of redis_etcd_user in etcd.
        type: str
        default: /holdfast/redis/
      redis_backup_repositories:
        description: 'Where copies go: name, address, port, user, known_hosts and every (seconds between two copies) of each
          store. An empty list makes no backups. By default the site''s backup stores.'
        type: list
        elements: dict
      redis_backup_passphrase:
        description: Passphrase that encrypts the copies.
        type: str
        no_log: true
        default: lookup('holdfast.platform.secret', 'redis/backup')
      redis_backup_ssh_key:
        description: Private key with which the members log in to the backup stores.
        type: str
        no_log: true
        default: lookup('holdfast.platform.secret', 'redis/backup_ssh')
      redis_backup_calendar:
        description: When a copy is made, as systemd.time(7) writes it.
        type: str
        default: hourly
      redis_backup_keep:
        description: How many copies are kept of each period.
        type: dict
        default:
          hourly: 24
          daily: 7
          weekly: 4
          monthly: 12
      redis_restore_time:
        description: 'Copy that the verb restore takes: its id, or a time (the newest copy before it); empty is the newest.'
        type: str
        default: ''
      redis_remove_member:
        description: Member that the verb remove takes out of the cluster, dead or alive; holdfast remove HOST sets it.
        type: str
        default: remove_host | default('')
      redis_remove_data:
        description: Whether the removed member's data are deleted, too. They are kept otherwise.
        type: bool
        default: false
      redis_rotation_phase:
        description: Phase that the verb rotate carries out.
        type: str
        choices:
          - added
          - verified
          - switched
          - drained
          - retired
        default: added
      redis_rotation_take_over:
        description: Whether the controller that is at work on a rotation is known to be dead.
        type: bool
        default: false
      redis_rotation_due:
        description: Whether certificates that are old get their successors.
        type: bool
        default: false
      redis_rotation_drain:
        description: Seconds within which programs have to give up connections from before they got the new value.
        type: int
        default: 600
  verify:
    short_description: Check a Redis cluster
    description: Writes one key, which expires. Takes the variables of the entry point main.
    options: {}
  rotate:
    short_description: The cluster's part in the rotation of its secrets
    description: Takes the variables of the entry point main. Can be run any number of times.
    options: {}
  backup:
    short_description: Copy a Redis cluster now
    description: Takes the variables of the entry point main. What the timer on the members does every hour. Of shards a copy
      has all slots.
    options: {}
  restore:
    short_description: Bring a Redis cluster back from a copy
    description: Takes the variables of the entry point main. All members at once; their old data are kept aside.
    options: {}
  upgrade:
    short_description: Bring the packages of a Redis cluster to their newest versions
    description: Takes the variables of the entry point main. A copy first, then one member at a time, the primary last.
    options: {}
  remove:
    short_description: Take a member out of a Redis cluster
    description: Takes the variables of the entry point main. The member may be dead, or gone from the inventory.
    options: {}
