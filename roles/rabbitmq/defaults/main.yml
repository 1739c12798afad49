---
# Members
# -------
# Inventory group that holds the members of this cluster.
rabbitmq_group: rabbitmq

# Hosts that are members: `name`, `address`, `zone` and `fqdn` each. RabbitMQ knows them by `fqdn`, which can't change.
rabbitmq_members: "{{ lookup('holdfast.platform.hosts', rabbitmq_group) }}"

# Ports
# -----
# Port of clients, with TLS.
rabbitmq_client_port: "{{ lookup('holdfast.platform.port', 'rabbitmq', 'client') }}"

# Port of the management interface.
rabbitmq_management_port: "{{ lookup('holdfast.platform.port', 'rabbitmq', 'management') }}"

# Port of the metrics for Prometheus.
rabbitmq_metrics_port: "{{ lookup('holdfast.platform.port', 'rabbitmq', 'metrics') }}"

# Port by which members talk to each other.
rabbitmq_cluster_port: "{{ lookup('holdfast.platform.port', 'rabbitmq', 'cluster') }}"

# What it holds
# -------------
# Virtual hosts by name, each with its exchanges, queues, bindings, policies, limits and parameters (docs/services/rabbitmq.md).
rabbitmq_vhosts: {}

# What applications log in with, by name, as P(holdfast.platform.rabbitmq_users#lookup) takes them.
rabbitmq_users: {}

# Definitions exports (paths or patterns, relative to the inventory) whose objects are declared too. rabbitmq_vhosts and rabbitmq_users take precedence.
rabbitmq_definitions_files: []

# Client certificates
# -------------------
# Whether the server verifies client certificates, and lets a client log in as the user that its certificate's common name names.
rabbitmq_client_certificates: false

# PEM files (relative to the inventory) of the CAs that sign client certificates. Empty trusts the site's CA.
rabbitmq_client_ca_files: []

# Memory and disk
# ---------------
# Part of the host's memory at which publishers have to wait until consumers have caught up.
rabbitmq_memory: 0.4

# Free space of the data's disk below which publishers have to wait: a size such as 2GB.
rabbitmq_disk_free: 2GB

# Further settings
# ----------------
# Other settings of rabbitmq.conf, by name; a change restarts the members one at a time. What the cluster stands on is refused.
rabbitmq_settings: {}

# Plugins besides those for management and metrics.
rabbitmq_plugins: []

# Whether queue leaders are spread over the members again after a rolling restart, an upgrade or a join.
rabbitmq_rebalance: true

# Versions
# --------
# Version for a host that has no RabbitMQ yet, such as 4.1.8. Empty is the version of the other members, or the newest for a new cluster.
rabbitmq_install_version: ""

# Whether an upgrade migrates the metadata store from Mnesia to Khepri, on 4.2 or later. This cannot be undone; 4.3 requires it.
rabbitmq_khepri: false

# Secrets
# -------
# Administrator, and password.
rabbitmq_admin_user: "{{ lookup('holdfast.platform.user', 'rabbitmq/admin', 'holdfast') }}"
rabbitmq_admin_password: "{{ lookup('holdfast.platform.secret', 'rabbitmq/admin') }}"

# What members know each other by.
rabbitmq_cookie: "{{ lookup('holdfast.platform.secret', 'rabbitmq/cookie') }}"

# Access to etcd
# --------------
# Base URLs of the etcd members; the lock lies there that lets one member at a time stop.
rabbitmq_etcd_endpoints: >-
  {{ lookup('holdfast.platform.hosts', 'etcd') | holdfast.platform.endpoints(lookup('holdfast.platform.port', 'etcd', 'client')) }}

# User, password and key prefix there.
rabbitmq_etcd_user: "{{ lookup('holdfast.platform.user', 'rabbitmq/etcd', 'rabbitmq') }}"
rabbitmq_etcd_password: "{{ lookup('holdfast.platform.secret', 'rabbitmq/etcd') }}"
rabbitmq_etcd_prefix: /holdfast/rabbitmq/

# Backup
# ------
# Where copies go: `name`, `address`, `port`, `user`, `known_hosts` and `every` (seconds between two copies) of each repository. An empty list makes no backups.
rabbitmq_backup_repositories: "{{ lookup('holdfast.platform.backup_repositories', 'rabbitmq') }}"

# Passphrase of the repositories, and the key that their hosts know the members by.
rabbitmq_backup_passphrase: "{{ lookup('holdfast.platform.secret', 'rabbitmq/backup') }}"
rabbitmq_backup_ssh_key: "{{ lookup('holdfast.platform.secret', 'rabbitmq/backup_ssh') }}"

# When a copy is made, as systemd.time(7) writes it.
rabbitmq_backup_calendar: hourly

# How many copies are kept of each period.
rabbitmq_backup_keep: {hourly: 24, daily: 7, weekly: 4, monthly: 12}

# Restore
# -------
# Copy that the verb `restore` takes: its id, or a time (the newest copy before it); empty is the newest.
# `holdfast restore rabbitmq --to TIME` sets it.
rabbitmq_restore_time: ""

# Removal
# -------
# Member that the verb `remove` takes out of the cluster, dead or alive; `holdfast remove HOST` sets it.
rabbitmq_remove_member: "{{ remove_host | default('') }}"

# Whether the removed member's data are deleted, too. They are kept otherwise.
rabbitmq_remove_data: false

# Rotation
# --------
# Phase that the verb `rotate` carries out; playbooks/rotate.yml sets it.
rabbitmq_rotation_phase: "{{ rotation_phase | default('added') }}"

# Whether the controller that is at work on one is known to be dead; `holdfast rotate SECRET -e rotate_take_over=true` sets it.
rabbitmq_rotation_take_over: "{{ rotate_take_over | default(false) }}"

# Whether certificates that are old get their successors; `holdfast rotate --due` sets it.
rabbitmq_rotation_due: "{{ rotate_due | default(false) }}"

# Time (seconds, or a duration such as 10m) within which applications have to switch to the new user; then the rotation stops, and goes on when it is run again.
rabbitmq_rotation_drain: 600
