---
# Members
# -------
# Inventory group that contains the servers of this cluster.
consul_group: consul

# Consul servers, each with `name`, `address`, `zone` and `fqdn`.
consul_members: "{{ lookup('holdfast.platform.hosts', consul_group) }}"

# Consul datacenter name of this site. It cannot change after the cluster is bootstrapped.
consul_datacenter: "{{ site_name | default('holdfast') }}"

# Ports
# -----
# HTTPS API port for clients.
consul_https_port: "{{ lookup('holdfast.platform.port', 'consul', 'https') }}"

# Server RPC port, used for replication.
consul_server_port: "{{ lookup('holdfast.platform.port', 'consul', 'server') }}"

# Gossip port, TCP and UDP.
consul_gossip_port: "{{ lookup('holdfast.platform.port', 'consul', 'gossip') }}"

# DNS port on which all hosts of the site resolve `.consul` names.
consul_dns_port: "{{ lookup('holdfast.platform.port', 'consul', 'dns') }}"

# Port for cluster peering connections from other sites.
consul_peering_port: "{{ lookup('holdfast.platform.port', 'consul', 'peering') }}"

# Binary source
# -------------
# Exact version for servers and agents, such as 1.16.3. If empty, the lock file decides. A running cluster keeps its version until an upgrade.
consul_version: ""

# URL of a web server that serves the mirror directory. If empty, the controller uploads the binary.
consul_mirror_url: ""

# Settings
# --------
# Factor that scales the Raft timeouts, from 1 (fastest) to 10. Raise it for links between sites.
consul_raft_multiplier: 1

# Additional agent configuration, as a mapping. Settings that the cluster depends on are rejected.
consul_settings: {}

# Services
# --------
# Additional services to register on the server hosts, by name. Each is a Consul service definition with `port`, `tags`, `checks` and so on.
consul_services: {}

# Consul objects
# --------------
# ACL policies by name, each with `rules` in HCL and a `description`.
consul_policies: {}

# ACL roles by name, each with `policies`, `services` and a `description`.
consul_roles: {}

# ACL tokens for applications, by name. Each has a `secret` with the alphabet `uuid`, and is granted `policies`, `roles` and `services` (service identities,
# for registration and discovery). Each list can also be a string. During a rotation, there is one token with the old secret and one with the new.
consul_tokens: {}

# Configuration entries, as `consul config read` prints them.
consul_config_entries: []

# Service mesh intentions. Maps each destination service to `allow` or `deny` for each source.
consul_intentions: {}

# Prepared queries by name, in Consul's API format.
consul_queries: {}

# Cluster peerings with other sites, by name, each with the peering token that the other site generated.
consul_peers: {}

# KV values by key. Non-string values are stored as JSON.
consul_kv: {}

# Files that `consul kv export` wrote, as paths or glob patterns relative to the inventory. Their keys are managed like those of consul_kv.
consul_kv_files: []

# Secrets
# -------
# Valid management tokens, the current one first.
consul_management_tokens: "{{ query('holdfast.platform.secret', 'consul/management', version='accepted') }}"

# Token that the servers use to register their nodes.
consul_server_token: "{{ lookup('holdfast.platform.secret', 'consul/agent') }}"

# Token that the servers use to register the services on their hosts.
consul_host_token: "{{ lookup('holdfast.platform.secret', 'consul/host') }}"

# Default token for requests without one. It allows service discovery, including DNS lookups.
consul_reader_token: "{{ lookup('holdfast.platform.secret', 'consul/reader') }}"

# Token that takes snapshots.
consul_snapshot_token: "{{ lookup('holdfast.platform.secret', 'consul/snapshot') }}"

# Valid gossip encryption keys, the current one first.
consul_gossip_keys: "{{ query('holdfast.platform.secret', 'consul/gossip', version='accepted') }}"

# Access to etcd
# --------------
# Base URLs of the etcd members. etcd holds the lock that lets only one server stop at a time.
consul_etcd_endpoints: >-
  {{ lookup('holdfast.platform.hosts', 'etcd') | holdfast.platform.endpoints(lookup('holdfast.platform.port', 'etcd', 'client')) }}

# User, password and key prefix in etcd.
consul_etcd_user: "{{ lookup('holdfast.platform.user', 'consul/etcd', 'consul') }}"
consul_etcd_password: "{{ lookup('holdfast.platform.secret', 'consul/etcd') }}"
consul_etcd_prefix: /holdfast/consul/

# Backup
# ------
# Backup repositories, each with `name`, `address`, `port`, `user`, `known_hosts` and `every` (the backup interval in seconds).
# An empty list disables backups.
consul_backup_repositories: "{{ lookup('holdfast.platform.backup_repositories', 'consul') }}"

# Passphrase that encrypts the backups, and the private key with which the servers log in to the backup stores.
consul_backup_passphrase: "{{ lookup('holdfast.platform.secret', 'consul/backup') }}"
consul_backup_ssh_key: "{{ lookup('holdfast.platform.secret', 'consul/backup_ssh') }}"

# Backup schedule, as a systemd.time(7) calendar expression.
consul_backup_calendar: hourly

# Number of backups to keep for each period.
consul_backup_keep: {hourly: 24, daily: 7, weekly: 4, monthly: 12}

# Restore
# -------
# Backup to restore: a backup ID, or a time (the latest backup before it). An empty string selects the latest backup.
# `holdfast restore consul --to TIME` sets it.
consul_restore_time: ""

# Removal
# -------
# Server that the `remove` operation removes from the cluster, whether it is up or down; `holdfast remove HOST` sets it.
consul_remove_member: "{{ remove_host | default('') }}"

# Whether to also delete the removed server's data. By default, the data is kept.
consul_remove_data: false

# Rotation
# --------
# Phase that the `rotate` operation performs; playbooks/rotate.yml sets it.
consul_rotation_phase: "{{ rotation_phase | default('added') }}"

# Whether to break the lock of a rotation whose controller is known to be dead; `holdfast rotate SECRET -e rotate_take_over=true` sets it.
consul_rotation_take_over: "{{ rotate_take_over | default(false) }}"

# Whether to renew certificates that are due for renewal; `holdfast rotate --due` sets it.
consul_rotation_due: "{{ rotate_due | default(false) }}"
