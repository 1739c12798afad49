---
# Members
# -------
# Inventory group that holds the members of this cluster.
etcd_group: etcd

# Hosts that are members: `name`, `address`, `zone` and `fqdn` each.
etcd_members: "{{ lookup('holdfast.platform.hosts', etcd_group) }}"

# Name of the cluster. It keeps two clusters apart that reach each other; it can't change once the cluster is formed.
etcd_cluster_name: "{{ site_name | default('holdfast') }}-{{ etcd_group }}"

# Ports
# -----
# Port for clients.
etcd_client_port: "{{ lookup('holdfast.platform.port', 'etcd', 'client') }}"

# Port for the other members.
etcd_peer_port: "{{ lookup('holdfast.platform.port', 'etcd', 'peer') }}"

# Timing
# ------
# Milliseconds between heartbeats. Rule of the etcd tuning guide: 0.5 to 1.5 times the largest round trip between two members;
# raise it together with the election timeout on links between sites.
etcd_heartbeat_interval: 100

# Milliseconds without a heartbeat before a follower stands for election; at least 10 heartbeats.
etcd_election_timeout: 1000

# Storage
# -------
# Largest size of the database, in bytes. etcd stops writing when it is reached.
etcd_quota_backend_bytes: 2147483648

# How long old revisions are kept.
etcd_auto_compaction_retention: 1h

# Number of committed transactions after which a member writes a snapshot.
etcd_snapshot_count: 10000

# Users
# -----
# The administrator of today, and its password.
etcd_root_user: "{{ lookup('holdfast.platform.user', 'etcd/root', 'root') }}"
etcd_root_password: "{{ lookup('holdfast.platform.secret', 'etcd/root') }}"

# Key that signs the tokens of clients that have logged in; all members have the same.
etcd_token_key: "{{ lookup('holdfast.platform.secret', 'etcd/token') }}"

# Other users: `name`, `password` (without one it may not log in), `prefixes` (what they may read and write) and `forget` (patterns
# of keys that a restore leaves out) each. By default the services of the inventory that the catalogue calls clients of etcd.
etcd_users: "{{ lookup('holdfast.platform.clients', 'etcd') }}"

# Backup
# ------
# Where copies go: `name`, `address`, `port`, `user`, `known_hosts` and `every` (seconds between two copies) of each repository. An empty list makes no backups.
etcd_backup_repositories: "{{ lookup('holdfast.platform.backup_repositories', 'etcd') }}"

# Passphrase of the repositories, and the key that their hosts know the members by.
etcd_backup_passphrase: "{{ lookup('holdfast.platform.secret', 'etcd/backup') }}"
etcd_backup_ssh_key: "{{ lookup('holdfast.platform.secret', 'etcd/backup_ssh') }}"

# When a copy is made, as systemd.time(7) writes it.
etcd_backup_calendar: hourly

# How many copies are kept of each period.
etcd_backup_keep: {hourly: 24, daily: 7, weekly: 4, monthly: 12}

# Restore
# -------
# Copy that the verb `restore` takes: its id, or a time (the newest copy before it); empty is the newest.
# `holdfast restore etcd --to TIME` sets it.
etcd_restore_time: ""

# Keys that a restored cluster does not have, as shell patterns: they tell who may lead, and tell it of the copy's time.
# What its clients hold by leases goes in any case.
etcd_restore_forget: "{{ etcd_users | map(attribute='forget', default=[]) | flatten | unique }}"

# Rotation
# --------
# Phase that the verb `rotate` carries out; playbooks/rotate.yml sets it.
etcd_rotation_phase: "{{ rotation_phase | default('added') }}"

# Whether the controller that is at work on one is known to be dead; `holdfast rotate SECRET -e rotate_take_over=true` sets it.
etcd_rotation_take_over: "{{ rotate_take_over | default(false) }}"

# Whether certificates that are old get their successors; `holdfast rotate --due` sets it.
etcd_rotation_due: "{{ rotate_due | default(false) }}"

# Removal
# -------
# Member that the verb `remove` takes out of the cluster, dead or alive; `holdfast remove HOST` sets it.
etcd_remove_member: "{{ remove_host | default('') }}"

# Whether the removed member's data are deleted, too. They are kept otherwise.
etcd_remove_data: false
