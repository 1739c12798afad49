---
# Members
# -------
# Inventory group that holds the members of this cluster.
redis_group: redis

# Hosts that are members: `name`, `address`, `zone` and `fqdn` each.
redis_members: "{{ lookup('holdfast.platform.hosts', redis_group) }}"

# Name by which clients ask the Sentinels for the cluster. It can't change once the cluster is formed.
redis_cluster_name: "{{ site_name | default('holdfast') }}"

# Topology
# --------
# sentinel: one primary with all data, its replicas, and Sentinels that replace it. cluster: the data divided over several primaries with a
# replica each, six members in three zones at least. It can't change once there are data.
redis_topology: sentinel

# Replicas of each primary of a cluster; what members there are beyond that follow the primaries as further ones.
redis_cluster_replicas: 1

# Ports
# -----
# Port of the servers.
redis_server_port: "{{ lookup('holdfast.platform.port', 'redis', 'server') }}"

# Port of the Sentinels.
redis_sentinel_port: "{{ lookup('holdfast.platform.port', 'redis', 'sentinel') }}"

# Port by which the members of a cluster tell each other who is there.
redis_bus_port: "{{ lookup('holdfast.platform.port', 'redis', 'bus') }}"

# Port of the exporter, which gives Redis' metrics. It runs where somebody asks: sites with Prometheus.
redis_metrics_port: "{{ lookup('holdfast.platform.port', 'redis', 'metrics') }}"

# Memory and disk
# ---------------
# Memory that data may take, of each member.
redis_maxmemory: 512mb

# What goes when it is full: allkeys-lru suits a cache; noeviction refuses writes instead, and loses nothing.
redis_maxmemory_policy: allkeys-lru

# When the append-only file is brought to disk: everysec (a crash loses a second at most), always or no.
redis_appendfsync: everysec

# When a snapshot is written beside it: seconds and changes, in turn.
redis_save: 3600 1 300 100 60 10000

# Replication
# -----------
# Replicas that have to be there for a write to be taken. 0 lets a primary that is alone go on, and lose all of that. In a cluster a primary
# that was cut off stops by itself, and with one replica each a lost zone must not stop writes.
redis_min_replicas_to_write: "{{ 0 if redis_topology == 'cluster' else 1 }}"

# Seconds after which a replica that says nothing does not count. A primary that was cut off may lose what it acknowledges for two more,
# since it counts whole seconds, and looks once a second.
redis_min_replicas_max_lag: 5

# Milliseconds without an answer after which a Sentinel, or the other members of a cluster, take a member for down.
redis_down_after: 5000

# Milliseconds that the steps of a failover may take.
redis_failover_timeout: 30000

# Bytes of the replication stream by which a replica may trail when another member is to stop.
redis_guard_lag: 1048576

# Further settings
# ----------------
# Other settings of redis.conf, by name. Those that a running server can change need no restart; what the cluster stands on is refused.
redis_settings: {}

# Users
# -----
# What applications log in with, by name, as P(holdfast.platform.redis_users#lookup) takes them.
redis_users: {}

# Passwords
# ---------
# Passwords of the administrator, of which one is in force; the first is today's.
redis_admin_passwords: "{{ lookup('holdfast.platform.redis_users', {'holdfast': {'secret': 'redis/admin'}})[0].passwords }}"

# With which replicas log in at their primary.
redis_replica_password: "{{ lookup('holdfast.platform.secret', 'redis/replica') }}"

# With which Sentinels log in at servers and at each other.
redis_sentinel_password: "{{ lookup('holdfast.platform.secret', 'redis/sentinel') }}"

# Access to etcd
# --------------
# Base URLs of the etcd members; the lock lies there that lets one member at a time stop.
redis_etcd_endpoints: >-
  {{ lookup('holdfast.platform.hosts', 'etcd') | holdfast.platform.endpoints(lookup('holdfast.platform.port', 'etcd', 'client')) }}

# User, password and key prefix there.
redis_etcd_user: "{{ lookup('holdfast.platform.user', 'redis/etcd', 'redis') }}"
redis_etcd_password: "{{ lookup('holdfast.platform.secret', 'redis/etcd') }}"
redis_etcd_prefix: /holdfast/redis/

# Backup
# ------
# Where copies go: `name`, `address`, `port`, `user`, `known_hosts` and `every` (seconds between two copies) of each repository. An empty list makes no backups.
redis_backup_repositories: "{{ lookup('holdfast.platform.backup_repositories', 'redis') }}"

# Passphrase of the repositories, and the key that their hosts know the members by.
redis_backup_passphrase: "{{ lookup('holdfast.platform.secret', 'redis/backup') }}"
redis_backup_ssh_key: "{{ lookup('holdfast.platform.secret', 'redis/backup_ssh') }}"

# When a copy is made, as systemd.time(7) writes it.
redis_backup_calendar: hourly

# How many copies are kept of each period.
redis_backup_keep: {hourly: 24, daily: 7, weekly: 4, monthly: 12}

# Restore
# -------
# Copy that the verb `restore` takes: its id, or a time (the newest copy before it); empty is the newest.
# `holdfast restore redis --to TIME` sets it.
redis_restore_time: ""

# Removal
# -------
# Member that the verb `remove` takes out of the cluster, dead or alive; `holdfast remove HOST` sets it.
redis_remove_member: "{{ remove_host | default('') }}"

# Whether the removed member's data are deleted, too. They are kept otherwise.
redis_remove_data: false

# Rotation
# --------
# Phase that the verb `rotate` carries out; playbooks/rotate.yml sets it.
redis_rotation_phase: "{{ rotation_phase | default('added') }}"

# Whether the controller that is at work on one is known to be dead; `holdfast rotate SECRET -e rotate_take_over=true` sets it.
redis_rotation_take_over: "{{ rotate_take_over | default(false) }}"

# Whether certificates that are old get their successors; `holdfast rotate --due` sets it.
redis_rotation_due: "{{ rotate_due | default(false) }}"

# Seconds within which programs have to give up connections from before they got the new value; then the rotation stops, and goes on when
# it is run again.
redis_rotation_drain: 600
