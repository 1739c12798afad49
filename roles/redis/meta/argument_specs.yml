---
argument_specs:
  main:
    short_description: Bootstrap or reconcile a Redis cluster
    description: The variables of defaults/main.yml, with their types.
    options:
      redis_group:
        description: Inventory group that contains the members of this cluster.
        type: str
        default: redis
      redis_members:
        description: The member hosts, each with name, address, zone and fqdn. Defaults to the hosts in redis_group.
        type: list
        elements: dict
      redis_cluster_name:
        description: Master name that clients use to query the Sentinels. It cannot be changed after the bootstrap.
        type: str
        default: site_name | default('holdfast')
      redis_flavor:
        description: 'The server: redis or valkey. Valkey runs under the same unit names, user and paths. It cannot be changed
          on a host later.'
        type: str
        choices:
          - redis
          - valkey
        default: redis
      redis_topology:
        description: 'sentinel: one primary with all data, its replicas, and Sentinels for failover. cluster: data sharded
          across several primaries with one replica each, on at least six members in three zones. It cannot be changed once
          there is data.'
        type: str
        choices:
          - sentinel
          - cluster
        default: sentinel
      redis_cluster_replicas:
        description: Number of replicas for each primary when redis_topology is cluster. Additional members become extra replicas.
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
        description: Cluster bus port, used between members when redis_topology is cluster.
        type: int
        default: 16379
      redis_metrics_port:
        description: Port of the Redis metrics exporter. The exporter runs only at sites with Prometheus.
        type: int
        default: 9121
      redis_maxmemory:
        description: Memory limit for the data on each member.
        type: str
        default: 512mb
      redis_maxmemory_policy:
        description: Eviction policy at the memory limit. allkeys-lru evicts the least recently used keys, which suits a cache;
          noeviction rejects writes instead and loses no data.
        type: str
        default: allkeys-lru
      redis_appendfsync:
        description: 'When to sync the append-only file to disk: everysec (a crash loses at most one second), always or no.'
        type: str
        default: everysec
      redis_save:
        description: RDB snapshot save points, as pairs of seconds and changes.
        type: str
        default: 3600 1 300 100 60 10000
      redis_min_replicas_to_write:
        description: 'Number of connected replicas that the primary needs to accept writes. With 0, an isolated primary keeps
          accepting writes and can lose all of them. Defaults to 0 when redis_topology is cluster: a partitioned primary stops
          by itself, and with one replica per shard, losing a zone must not stop writes.'
        type: int
        default: 1
      redis_min_replicas_max_lag:
        description: Seconds without an acknowledgment before a replica no longer counts as connected. A partitioned primary
          can lose the writes of this period plus two seconds, because it counts full seconds and checks once per second.
        type: int
        default: 5
      redis_down_after:
        description: Milliseconds without a reply before a Sentinel, or the other Redis Cluster nodes, consider a member down.
        type: int
        default: 5000
      redis_failover_timeout:
        description: Timeout for the steps of a failover, in milliseconds.
        type: int
        default: 30000
      redis_guard_lag:
        description: Maximum replication lag of a replica, in bytes, at which the guard still allows another member to stop.
        type: int
        default: 1048576
      redis_settings:
        description: Other redis.conf directives, by name. Runtime-configurable directives need no restart. Directives that
          the cluster depends on are rejected.
        type: dict
        default: {}
      redis_users:
        description: Application users, by name. Each has a `secret` and the `keys` patterns that it can access. `channels` lists
          its Pub/Sub channels, by default none. `commands` uses ACL SETUSER syntax, and defaults to all that are neither dangerous
          nor administrative. `discovery` lists its commands on the Sentinels, by default those that discover the primary. Each
          list can also be a space-separated string. During a rotation, a user has both passwords.
        type: dict
        no_log: false
        default: {}
      redis_admin_passwords:
        description: Candidate passwords of the administrator, with the current one first. Defaults to the site's secret redis/admin.
        type: list
        elements: str
        no_log: true
      redis_replica_password:
        description: Password that replicas use to authenticate to their primary.
        type: str
        no_log: true
        default: lookup('holdfast.platform.secret', 'redis/replica')
      redis_sentinel_password:
        description: Password that Sentinels use to authenticate to servers and to each other.
        type: str
        no_log: true
        default: lookup('holdfast.platform.secret', 'redis/sentinel')
      redis_etcd_endpoints:
        description: Base URLs of the etcd members. etcd holds the lock that allows only one member to stop at a time. Defaults
          to the hosts in the etcd group, if the site has one.
        type: list
        elements: str
      redis_etcd_user:
        description: The etcd user that acquires this cluster's lock.
        type: str
        default: lookup('holdfast.platform.user', 'redis/etcd', 'redis')
      redis_etcd_password:
        description: Password of redis_etcd_user in etcd.
        type: str
        no_log: true
        default: lookup('holdfast.platform.secret', 'redis/etcd')
      redis_etcd_prefix:
        description: Key prefix of redis_etcd_user in etcd.
        type: str
        default: /holdfast/redis/
      redis_backup_repositories:
        description: Backup repositories, each with name, address, port, user, known_hosts and every (the backup interval in
          seconds). An empty list disables backups. Defaults to the site's backup stores.
        type: list
        elements: dict
      redis_backup_passphrase:
        description: Passphrase that encrypts the backups.
        type: str
        no_log: true
        default: lookup('holdfast.platform.secret', 'redis/backup')
      redis_backup_ssh_key:
        description: Private key that the members use to log in to the backup stores.
        type: str
        no_log: true
        default: lookup('holdfast.platform.secret', 'redis/backup_ssh')
      redis_backup_calendar:
        description: Backup schedule, as a systemd.time(7) calendar expression.
        type: str
        default: hourly
      redis_backup_keep:
        description: Number of backups to keep for each period.
        type: dict
        default:
          hourly: 24
          daily: 7
          weekly: 4
          monthly: 12
      redis_restore_time:
        description: 'Backup to restore: a backup ID, or a time (the latest backup before it). An empty string selects the latest backup.'
        type: str
        default: ''
      redis_remove_member:
        description: Member that the remove operation removes from the cluster, whether it is up or down; holdfast remove HOST sets it.
        type: str
        default: remove_host | default('')
      redis_remove_data:
        description: Whether to also delete the removed member's data. By default, the data is kept.
        type: bool
        default: false
      redis_rotation_phase:
        description: Phase that the rotate operation performs.
        type: str
        choices:
          - added
          - verified
          - switched
          - drained
          - retired
        default: added
      redis_rotation_take_over:
        description: Whether to break the lock of a rotation whose controller is known to be dead.
        type: bool
        default: false
      redis_rotation_due:
        description: Whether to renew certificates that are due for renewal.
        type: bool
        default: false
      redis_rotation_drain:
        description: Seconds for applications to close the connections that they opened before receiving the new password.
          On timeout, the rotation stops, and resumes when rerun.
        type: int
        default: 600
  verify:
    short_description: Check a Redis cluster
    description: Writes one key, which expires. Takes the variables of the main entry point.
    options: {}
  rotate:
    short_description: Perform a rotation phase on a Redis cluster
    description: Takes the variables of the main entry point. Safe to rerun.
    options: {}
  backup:
    short_description: Back up a Redis cluster now
    description: Takes the variables of the main entry point. Takes the same backup as the hourly timer on the members. A Redis
      Cluster backup includes all slots.
    options: {}
  prepare:
    short_description: Install and configure Redis without starting it
    description: Takes the variables of the main entry point. Afterwards, empty hosts can be restored.
    options: {}
  restore:
    short_description: Restore a Redis cluster from a backup
    description: Takes the variables of the main entry point. Restores all members at once, and keeps their previous data.
    options: {}
  upgrade:
    short_description: Upgrade the packages of a Redis cluster to their latest versions
    description: Takes the variables of the main entry point. Takes a backup, then upgrades one member at a time, with the primary last.
    options: {}
  remove:
    short_description: Remove a member from a Redis cluster
    description: Takes the variables of the main entry point. The member may be down, or no longer in the inventory.
    options: {}
  drill:
    short_description: Test the latest backup of a Redis cluster
    description: Takes the variables of the main entry point. Restores to a temporary server on one member, and removes it.
    options: {}
