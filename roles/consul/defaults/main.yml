---
# Members
# -------
# Inventory group that holds the servers of this cluster.
consul_group: consul

# Hosts that are servers: `name`, `address`, `zone` and `fqdn` each.
consul_members: "{{ lookup('holdfast.platform.hosts', consul_group) }}"

# Consul's name for this site. It can't change once the cluster is formed.
consul_datacenter: "{{ site_name | default('holdfast') }}"

# Ports
# -----
# Port for clients.
consul_https_port: "{{ lookup('holdfast.platform.port', 'consul', 'https') }}"

# Port by which servers replicate.
consul_server_port: "{{ lookup('holdfast.platform.port', 'consul', 'server') }}"

# Port of the gossip, TCP and UDP.
consul_gossip_port: "{{ lookup('holdfast.platform.port', 'consul', 'gossip') }}"

# Port where every host of the site asks for names below `consul`.
consul_dns_port: "{{ lookup('holdfast.platform.port', 'consul', 'dns') }}"

# Port by which the Consul of other sites reaches this one.
consul_peering_port: "{{ lookup('holdfast.platform.port', 'consul', 'peering') }}"

# Where the program comes from
# ----------------------------
# Web server that publishes the mirror's directory. Without it the controller brings the program.
consul_mirror_url: ""

# Settings
# --------
# By how much the servers wait longer for each other than Consul does at its fastest, 1 to 10. Raise it for links between sites.
consul_raft_multiplier: 1

# Other settings of an agent's configuration, as a mapping. What the cluster stands on is refused.
consul_settings: {}

# Services
# --------
# What the servers' hosts offer besides the site's services, by name, each as Consul defines a service: `port`, `tags`, `checks` and so on.
consul_services: {}

# What lives in Consul
# --------------------
# Policies by name: `rules`, in HCL, and a `description`.
consul_policies: {}

# Roles by name: `policies`, `services` and a `description`.
consul_roles: {}

# What applications log in with, by name, as P(holdfast.platform.consul_tokens#lookup) takes them.
consul_tokens: {}

# Configuration entries, as `consul config read` prints them.
consul_config_entries: []

# Who may connect to a service of the mesh: by service, `allow` or `deny` for each source.
consul_intentions: {}

# Prepared queries by name, as Consul's interface takes them.
consul_queries: {}

# The Consul of other sites to join, by name, each with the token that was made there for this one.
consul_peers: {}

# Values by key. What is no text is written as JSON.
consul_kv: {}

# Files that `consul kv export` wrote, as paths or glob patterns relative to the inventory. Their keys are managed like those of consul_kv.
consul_kv_files: []

# Secrets
# -------
# Management tokens that are accepted, today's first.
consul_management_tokens: "{{ query('holdfast.platform.secret', 'consul/management', version='accepted') }}"

# Token with which the servers register themselves.
consul_server_token: "{{ lookup('holdfast.platform.secret', 'consul/agent') }}"

# Token with which they register what their hosts offer.
consul_host_token: "{{ lookup('holdfast.platform.secret', 'consul/host') }}"

# Token that counts for who shows none: it finds services, by their names too.
consul_reader_token: "{{ lookup('holdfast.platform.secret', 'consul/reader') }}"

# Token that makes copies.
consul_snapshot_token: "{{ lookup('holdfast.platform.secret', 'consul/snapshot') }}"

# Keys of the gossip that are accepted, today's first.
consul_gossip_keys: "{{ query('holdfast.platform.secret', 'consul/gossip', version='accepted') }}"

# Access to etcd
# --------------
# Base URLs of the etcd members; the lock lies there that lets one server at a time stop.
consul_etcd_endpoints: >-
  {{ lookup('holdfast.platform.hosts', 'etcd') | holdfast.platform.endpoints(lookup('holdfast.platform.port', 'etcd', 'client')) }}

# User, password and key prefix there.
consul_etcd_user: "{{ lookup('holdfast.platform.user', 'consul/etcd', 'consul') }}"
consul_etcd_password: "{{ lookup('holdfast.platform.secret', 'consul/etcd') }}"
consul_etcd_prefix: /holdfast/consul/

# Backup
# ------
# Where copies go: `name`, `address`, `port`, `user`, `known_hosts` and `every` (seconds between two copies) of each repository. An empty list makes no backups.
consul_backup_repositories: "{{ lookup('holdfast.platform.backup_repositories', 'consul') }}"

# Passphrase of the repositories, and the key that their hosts know the servers by.
consul_backup_passphrase: "{{ lookup('holdfast.platform.secret', 'consul/backup') }}"
consul_backup_ssh_key: "{{ lookup('holdfast.platform.secret', 'consul/backup_ssh') }}"

# When a copy is made, as systemd.time(7) writes it.
consul_backup_calendar: hourly

# How many copies are kept of each period.
consul_backup_keep: {hourly: 24, daily: 7, weekly: 4, monthly: 12}

# Restore
# -------
# Copy that the verb `restore` takes: its id, or a time (the newest copy before it); empty is the newest.
# `holdfast restore consul --to TIME` sets it.
consul_restore_time: ""

# Removal
# -------
# Server that the verb `remove` takes out of the cluster, dead or alive; `holdfast remove HOST` sets it.
consul_remove_member: "{{ remove_host | default('') }}"

# Whether the removed server's data are deleted, too. They are kept otherwise.
consul_remove_data: false

# Rotation
# --------
# Phase that the verb `rotate` carries out; playbooks/rotate.yml sets it.
consul_rotation_phase: "{{ rotation_phase | default('added') }}"

# Whether the controller that is at work on one is known to be dead; `holdfast rotate SECRET -e rotate_take_over=true` sets it.
consul_rotation_take_over: "{{ rotate_take_over | default(false) }}"

# Whether certificates that are old get their successors; `holdfast rotate --due` sets it.
consul_rotation_due: "{{ rotate_due | default(false) }}"
