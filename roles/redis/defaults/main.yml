---
# Members
# -------
# Inventory group that contains the members of this cluster.
redis_group: redis

# The member hosts, each with `name`, `address`, `zone` and `fqdn`. Defaults to the hosts in redis_group.
redis_members: "{{ lookup('holdfast.platform.hosts', redis_group) }}"

# Master name that clients use to query the Sentinels. It cannot be changed after the bootstrap.
redis_cluster_name: "{{ site_name | default('holdfast') }}"

# The server: redis or valkey. Valkey runs under the same unit names, user and paths. It cannot be changed on a host later.
redis_flavor: redis

# Topology
# --------
# sentinel: one primary with all data, its replicas, and Sentinels for failover. cluster: data sharded across several primaries with one
# replica each, on at least six members in three zones. It cannot be changed once there is data.
redis_topology: sentinel

# Number of replicas for each primary when redis_topology is cluster. Additional members become extra replicas.
redis_cluster_replicas: 1

# Ports
# -----
# Port of the servers.
redis_server_port: "{{ lookup('holdfast.platform.port', 'redis', 'server') }}"

# Port of the Sentinels.
redis_sentinel_port: "{{ lookup('holdfast.platform.port', 'redis', 'sentinel') }}"

# Cluster bus port, used between members when redis_topology is cluster.
redis_bus_port: "{{ lookup('holdfast.platform.port', 'redis', 'bus') }}"

# Port of the Redis metrics exporter. The exporter runs only at sites with Prometheus.
redis_metrics_port: "{{ lookup('holdfast.platform.port', 'redis', 'metrics') }}"

# Memory and disk
# ---------------
# Memory limit for the data on each member.
redis_maxmemory: 512mb

# Eviction policy at the memory limit. allkeys-lru evicts the least recently used keys, which suits a cache; noeviction rejects writes
# instead and loses no data.
redis_maxmemory_policy: allkeys-lru

# When to sync the append-only file to disk: everysec (a crash loses at most one second), always or no.
redis_appendfsync: everysec

# RDB snapshot save points, as pairs of seconds and changes.
redis_save: 3600 1 300 100 60 10000

# Replication
# -----------
# Number of connected replicas that the primary needs to accept writes. With 0, an isolated primary keeps accepting writes and can lose all of
# them. Defaults to 0 when redis_topology is cluster: a partitioned primary stops by itself, and with one replica per shard, losing a zone must
# not stop writes.
redis_min_replicas_to_write: "{{ 0 if redis_topology == 'cluster' else 1 }}"

# Seconds without an acknowledgment before a replica no longer counts as connected. A partitioned primary can lose the writes of this period
# plus two seconds, because it counts full seconds and checks once per second.
redis_min_replicas_max_lag: 5

# Milliseconds without a reply before a Sentinel, or the other Redis Cluster nodes, consider a member down.
redis_down_after: 5000

# Timeout for the steps of a failover, in milliseconds.
redis_failover_timeout: 30000

# Maximum replication lag of a replica, in bytes, at which the guard still allows another member to stop.
redis_guard_lag: 1048576

# Other settings
# --------------
# Other redis.conf directives, by name. Runtime-configurable directives need no restart. Directives that the cluster depends on are rejected.
redis_settings: {}

# Users
# -----
# Application users, by name. Each has a `secret` and the `keys` patterns that it can access. `channels` lists its Pub/Sub channels, by default none.
# `commands` uses ACL SETUSER syntax, and defaults to all that are neither dangerous nor administrative. `discovery` lists its commands on the Sentinels,
# by default those that discover the primary. Each list can also be a space-separated string. During a rotation, a user has both passwords.
redis_users: {}

# Passwords
# ---------
# Candidate passwords of the administrator, with the current one first. Defaults to the site's secret redis/admin.
redis_admin_passwords: "{{ lookup('holdfast.platform.accounts', 'redis', {'holdfast': {'secret': 'redis/admin'}})[0].passwords }}"

# Password that replicas use to authenticate to their primary.
redis_replica_password: "{{ lookup('holdfast.platform.secret', 'redis/replica') }}"

# Password that Sentinels use to authenticate to servers and to each other.
redis_sentinel_password: "{{ lookup('holdfast.platform.secret', 'redis/sentinel') }}"

# Access to etcd
# --------------
# Base URLs of the etcd members. etcd holds the lock that allows only one member to stop at a time. Defaults to the hosts in the etcd group,
# if the site has one.
redis_etcd_endpoints: >-
  {{ lookup('holdfast.platform.hosts', 'etcd') | holdfast.platform.endpoints(lookup('holdfast.platform.port', 'etcd', 'client')) }}

# The etcd user that acquires this cluster's lock, with its password and key prefix.
redis_etcd_user: "{{ lookup('holdfast.platform.user', 'redis/etcd', 'redis') }}"
redis_etcd_password: "{{ lookup('holdfast.platform.secret', 'redis/etcd') }}"
redis_etcd_prefix: /holdfast/redis/

# Backup
# ------
# Backup repositories, each with `name`, `address`, `port`, `user`, `known_hosts` and `every` (the backup interval in seconds). An empty list
# disables backups. Defaults to the site's backup stores.
redis_backup_repositories: "{{ lookup('holdfast.platform.backup_repositories', 'redis') }}"

# Passphrase that encrypts the backups, and the private key that the members use to log in to the backup stores.
redis_backup_passphrase: "{{ lookup('holdfast.platform.secret', 'redis/backup') }}"
redis_backup_ssh_key: "{{ lookup('holdfast.platform.secret', 'redis/backup_ssh') }}"

# Backup schedule, as a systemd.time(7) calendar expression.
redis_backup_calendar: hourly

# Number of backups to keep for each period.
redis_backup_keep: {hourly: 24, daily: 7, weekly: 4, monthly: 12}

# Restore
# -------
# Backup to restore: a backup ID, or a time (the latest backup before it). An empty string selects the latest backup.
# `holdfast restore redis --to TIME` sets it.
redis_restore_time: ""

# Removal
# -------
# Member that the `remove` operation removes from the cluster, whether it is up or down; `holdfast remove HOST` sets it.
redis_remove_member: "{{ remove_host | default('') }}"

# Whether to also delete the removed member's data. By default, the data is kept.
redis_remove_data: false

# Rotation
# --------
# Phase that the `rotate` operation performs; playbooks/rotate.yml sets it.
redis_rotation_phase: "{{ rotation_phase | default('added') }}"

# Whether to break the lock of a rotation whose controller is known to be dead; `holdfast rotate SECRET -e rotate_take_over=true` sets it.
redis_rotation_take_over: "{{ rotate_take_over | default(false) }}"

# Whether to renew certificates that are due for renewal; `holdfast rotate --due` sets it.
redis_rotation_due: "{{ rotate_due | default(false) }}"

# Seconds for applications to close the connections that they opened before receiving the new password. On timeout, the rotation stops, and
# resumes when rerun.
redis_rotation_drain: 600
