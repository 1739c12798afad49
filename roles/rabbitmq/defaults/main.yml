---
# Members
# -------
# Inventory group that contains the members of this cluster.
rabbitmq_group: rabbitmq

# Member hosts, each with `name`, `address`, `zone` and `fqdn`. RabbitMQ identifies them by `fqdn`, which cannot change.
# Defaults to the hosts in `rabbitmq_group`.
rabbitmq_members: "{{ lookup('holdfast.platform.hosts', rabbitmq_group) }}"

# Ports
# -----
# TLS port for client connections.
rabbitmq_client_port: "{{ lookup('holdfast.platform.port', 'rabbitmq', 'client') }}"

# Port of the management interface.
rabbitmq_management_port: "{{ lookup('holdfast.platform.port', 'rabbitmq', 'management') }}"

# Port of the Prometheus metrics endpoint.
rabbitmq_metrics_port: "{{ lookup('holdfast.platform.port', 'rabbitmq', 'metrics') }}"

# Port for inter-node communication.
rabbitmq_cluster_port: "{{ lookup('holdfast.platform.port', 'rabbitmq', 'cluster') }}"

# Definitions
# -----------
# Virtual hosts by name, each with its exchanges, queues, bindings, policies, limits and parameters (docs/services/rabbitmq.md).
rabbitmq_vhosts: {}

# Application users by name. Each has a `secret`, or `certificate` to log in with a client certificate, and can have `tags`, `limits`, `permissions` and
# `topic_permissions` as in M(holdfast.platform.rabbitmq_state). An alternating secret yields `<name>_a` and `<name>_b`, with the same permissions.
rabbitmq_users: {}

# Definitions exports (paths or patterns, relative to the inventory) whose objects are also declared. rabbitmq_vhosts and rabbitmq_users take precedence.
rabbitmq_definitions_files: []

# Client certificates
# -------------------
# Whether the server verifies client certificates and lets a client log in with its certificate's common name as the user name.
rabbitmq_client_certificates: false

# PEM files (relative to the inventory) of the CAs that sign client certificates. An empty list trusts the site's CA.
rabbitmq_client_ca_files: []

# Memory and disk
# ---------------
# Memory high watermark, as a fraction of the host's memory. Above it, publishers are blocked until consumers catch up.
rabbitmq_memory: 0.4

# Free space on the data disk below which publishers are blocked, as a size such as 2GB.
rabbitmq_disk_free: 2GB

# Additional settings
# -------------------
# Additional rabbitmq.conf settings by name. A change causes a rolling restart. Settings that the cluster depends on are rejected.
rabbitmq_settings: {}

# Plugins to enable in addition to the management and metrics plugins.
rabbitmq_plugins: []

# Whether to rebalance the queue leaders across the members after a rolling restart, an upgrade or a join.
rabbitmq_rebalance: true

# Versions
# --------
# Version to install on a host without RabbitMQ, such as 4.1.8. An empty string selects the version of the other members, or the latest for a new cluster.
rabbitmq_install_version: ""

# Whether an upgrade migrates the metadata store from Mnesia to Khepri, on 4.2 or later. This cannot be undone; 4.3 requires it.
rabbitmq_khepri: false

# Secrets
# -------
# Name and password of the administrator. The name alternates with each rotation.
rabbitmq_admin_user: "{{ lookup('holdfast.platform.user', 'rabbitmq/admin', 'holdfast') }}"
rabbitmq_admin_password: "{{ lookup('holdfast.platform.secret', 'rabbitmq/admin') }}"

# Erlang cookie with which the members authenticate each other.
rabbitmq_cookie: "{{ lookup('holdfast.platform.secret', 'rabbitmq/cookie') }}"

# Access to etcd
# --------------
# Base URLs of the etcd members, which hold the lock that lets only one member stop at a time. Defaults to the hosts in the etcd group, if there is one.
rabbitmq_etcd_endpoints: >-
  {{ lookup('holdfast.platform.hosts', 'etcd') | holdfast.platform.endpoints(lookup('holdfast.platform.port', 'etcd', 'client')) }}

# etcd user with which a run acquires this cluster's lock, and its password and key prefix.
rabbitmq_etcd_user: "{{ lookup('holdfast.platform.user', 'rabbitmq/etcd', 'rabbitmq') }}"
rabbitmq_etcd_password: "{{ lookup('holdfast.platform.secret', 'rabbitmq/etcd') }}"
rabbitmq_etcd_prefix: /holdfast/rabbitmq/

# Backup
# ------
# Backup repositories, each with `name`, `address`, `port`, `user`, `known_hosts` and `every` (the backup interval in seconds).
# An empty list disables backups. Defaults to the site's backup stores.
rabbitmq_backup_repositories: "{{ lookup('holdfast.platform.backup_repositories', 'rabbitmq') }}"

# Passphrase that encrypts the backups, and the private key with which the members log in to the backup stores.
rabbitmq_backup_passphrase: "{{ lookup('holdfast.platform.secret', 'rabbitmq/backup') }}"
rabbitmq_backup_ssh_key: "{{ lookup('holdfast.platform.secret', 'rabbitmq/backup_ssh') }}"

# Backup schedule, as a systemd.time(7) calendar expression.
rabbitmq_backup_calendar: hourly

# Number of backups to keep for each period.
rabbitmq_backup_keep: {hourly: 24, daily: 7, weekly: 4, monthly: 12}

# Restore
# -------
# Backup to restore: a backup ID, or a time (the latest backup before it). An empty string selects the latest backup.
# `holdfast restore rabbitmq --to TIME` sets it.
rabbitmq_restore_time: ""

# Removal
# -------
# Member that the `remove` operation removes from the cluster, whether it is up or down; `holdfast remove HOST` sets it.
rabbitmq_remove_member: "{{ remove_host | default('') }}"

# Whether to also delete the removed member's data. By default, the data is kept.
rabbitmq_remove_data: false

# Rotation
# --------
# Phase that the `rotate` operation performs; playbooks/rotate.yml sets it.
rabbitmq_rotation_phase: "{{ rotation_phase | default('added') }}"

# Whether to break the lock of a rotation whose controller is known to be dead; `holdfast rotate SECRET -e rotate_take_over=true` sets it.
rabbitmq_rotation_take_over: "{{ rotate_take_over | default(false) }}"

# Whether to renew certificates that are due for renewal; `holdfast rotate --due` sets it.
rabbitmq_rotation_due: "{{ rotate_due | default(false) }}"

# Time allowed for applications to switch to the new user, in seconds or as a duration such as 10m. On timeout, the rotation stops; rerun it to resume.
rabbitmq_rotation_drain: 600
