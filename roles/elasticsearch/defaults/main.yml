---
# Members
# -------
# Inventory group of the cluster's members.
elasticsearch_group: elasticsearch

# The members, each with `name`, `address`, `zone` and `fqdn`. Defaults to the hosts of elasticsearch_group.
elasticsearch_members: "{{ lookup('holdfast.platform.hosts', elasticsearch_group) }}"

# Node roles: `master` (master-eligible), `data` or a data tier such as `data_hot`, `ingest`, and so on. Set them per host for dedicated nodes. An empty
# list makes a coordinating-only node.
elasticsearch_node_roles: [master, data, ingest]

# Cluster name. It cannot be changed after bootstrap.
elasticsearch_cluster_name: "{{ site_name | default('holdfast') }}"

# Version
# -------
# Version or series to pin installations and upgrades to, quoted: "8.19.4", "8.19" or "8". Empty allows the latest. Only the `upgrade` playbook changes
# the version of a running cluster, and a new member always gets the cluster's version.
elasticsearch_version: ""

# The apt repository for hosts that have no other source for the package: `uris`, `suites`, `components`, `key` (armored, or its URL) and the key's
# `fingerprint`. An empty mapping turns it off. Defaults to Elastic's repository for the major version of elasticsearch_version, or for 8.
elasticsearch_repository: >-
  {{ {'uris': 'https://artifacts.elastic.co/packages/' ~ (elasticsearch_version | default('8', true) | string | split('.') | first) ~ '.x/apt',
      'suites': 'stable', 'components': 'main',
      'key': 'https://artifacts.elastic.co/GPG-KEY-elasticsearch', 'fingerprint': '46095ACC8548582C1A2699A9D27D666CD88E42B4'} }}

# Ports
# -----
# HTTP port for clients.
elasticsearch_http_port: "{{ lookup('holdfast.platform.port', 'elasticsearch', 'http') }}"

# Transport port for traffic between members.
elasticsearch_transport_port: "{{ lookup('holdfast.platform.port', 'elasticsearch', 'transport') }}"

# Port of the metrics exporter, which runs only on sites with Prometheus.
elasticsearch_metrics_port: "{{ lookup('holdfast.platform.port', 'elasticsearch', 'metrics') }}"

# Whether the exporter also reports every index and shard. No built-in alert or dashboard needs these metrics, and they slow down scrapes of large clusters.
elasticsearch_index_metrics: true

# Memory and settings
# -------------------
# Heap size, such as 8GiB; a bare number is in MiB. The host needs twice as much memory. 0 uses Elasticsearch's automatic sizing (half of the memory, at
# most 31 GiB), which suits dedicated hosts.
elasticsearch_heap: 0

# Open file limit. Elasticsearch does not start with less than 65535.
elasticsearch_open_files: 65535

# Additional elasticsearch.yml settings by name. A change triggers a rolling restart. Settings that the cluster depends on are rejected.
elasticsearch_settings: {}

# Secure settings for the keystore by name, such as object storage keys. A change triggers a rolling restart. Other keystore entries are preserved.
elasticsearch_keystore: {}

# Cluster settings and objects
# ----------------------------
# Values are Elasticsearch API request bodies. Objects that are no longer declared are deleted, unless they were changed manually.
# Persistent cluster settings, with dotted names or nested. They take effect without a restart.
elasticsearch_cluster_settings: {}

# Snapshot repositories by name, with `type` and `settings`. All members must be able to reach them. Backups go to each one that is not `readonly`.
elasticsearch_repositories: {}

# Whether to also write snapshots to the bucket in site_offsite. Elasticsearch cannot encrypt them. Enabling this triggers a rolling restart.
elasticsearch_offsite: false

# A bucket of the site's object store to also write snapshots to, with the key object_store/elasticsearch. A change triggers a rolling restart.
elasticsearch_object_store: ""

# PEM certificates for the JVM to trust in addition to its own, such as the CA of an S3 endpoint. A change triggers a rolling restart.
elasticsearch_trusted_ca: ""

# Snapshot lifecycle management (SLM) policies by name, for snapshots in addition to the scheduled backups.
elasticsearch_snapshot_lifecycles: {}

# Index lifecycle management (ILM) policies by name.
elasticsearch_lifecycles: {}

# Ingest pipelines, by name.
elasticsearch_pipelines: {}

# Component templates, by name.
elasticsearch_component_templates: {}

# Index templates, by name.
elasticsearch_index_templates: {}

# JSON or YAML files with more lifecycle policies: paths or patterns, relative to the inventory. A file holds a request body and is named after the
# policy, or it holds the response of a GET request.
elasticsearch_lifecycle_files: []

# Files with more ingest pipelines, like elasticsearch_lifecycle_files.
elasticsearch_pipeline_files: []

# Files with more component templates, like elasticsearch_lifecycle_files.
elasticsearch_component_template_files: []

# Files with more index templates, like elasticsearch_lifecycle_files.
elasticsearch_index_template_files: []

# Security roles by name, which define the privileges of users.
elasticsearch_roles: {}

# Role mappings, by name.
elasticsearch_role_mappings: {}

# Application users by name. Each has a `secret`, `roles` as a list or a space-separated string, and an optional `full_name`.
# An alternating secret yields the users `<name>_a` and `<name>_b`. One of them is enabled, or both during a rotation.
elasticsearch_users: {}

# Secrets
# -------
# Administrator name and password. They are stored in each member's file realm, so they also work when the cluster has no master.
elasticsearch_admin_user: "{{ lookup('holdfast.platform.user', 'elasticsearch/admin', 'holdfast') }}"
elasticsearch_admin_password: "{{ lookup('holdfast.platform.secret', 'elasticsearch/admin') }}"

# Password of the user that takes snapshots.
elasticsearch_copies_password: "{{ lookup('holdfast.platform.secret', 'elasticsearch/copies') }}"

# Access to etcd
# --------------
# Base URLs of the etcd members, which hold the lock that lets only one member stop at a time.
elasticsearch_etcd_endpoints: >-
  {{ lookup('holdfast.platform.hosts', 'etcd') | holdfast.platform.endpoints(lookup('holdfast.platform.port', 'etcd', 'client')) }}

# User, password and key prefix in etcd.
elasticsearch_etcd_user: "{{ lookup('holdfast.platform.user', 'elasticsearch/etcd', 'elasticsearch') }}"
elasticsearch_etcd_password: "{{ lookup('holdfast.platform.secret', 'elasticsearch/etcd') }}"
elasticsearch_etcd_prefix: /holdfast/elasticsearch/

# Backup
# ------
# Snapshot schedule, as a systemd.time(7) calendar expression.
elasticsearch_backup_calendar: hourly

# Number of snapshots to keep per period. Also accepts `last` and `yearly`. Omitted periods keep their defaults.
elasticsearch_backup_keep: {hourly: 24, daily: 7, weekly: 4, monthly: 12}

# Patterns of indices and data streams to exclude from snapshots. Defaults to traces and all logs except the audit tier, which would otherwise outlive
# their retention.
elasticsearch_backup_exclude: [holdfast-logs-short-*, holdfast-logs-long-*, holdfast-traces-*]

# Restore
# -------
# Snapshot to restore: a name, or a time to select the latest snapshot before it. Empty selects the latest.
# `holdfast restore elasticsearch --to TIME` sets it.
elasticsearch_restore_time: ""

# Indices and data streams to restore, with optional `*` wildcards. An empty list restores all missing ones.
elasticsearch_restore_indices: []

# Prefix for the restored names, to restore alongside existing indices.
elasticsearch_restore_prefix: ""

# UUID of the cluster whose snapshot is restored, or `current`. Needed only if snapshots of several clusters match.
elasticsearch_restore_cluster: ""

# Whether users, roles, API keys, templates, policies and settings are restored too: `always`, `never`, or `auto` for a complete restore onto a new,
# unused cluster.
elasticsearch_restore_global_state: auto

# Removal
# -------
# Member to remove from the cluster, running or dead. `holdfast remove HOST` sets it.
elasticsearch_remove_member: "{{ remove_host | default('') }}"

# Timeout for relocating the member's shards, such as 10h; a bare number is in seconds.
elasticsearch_remove_drain: 3600

# Standby site
# ------------
# The `readonly` repository with the other site's snapshots. With `elasticsearch_offsite`, the default is that site's off-site bucket.
elasticsearch_standby_repository: ""

# Patterns of the indices and data streams that `holdfast refresh` replaces. The site's own logs and traces are never replaced.
elasticsearch_standby_indices: ["*"]

# Rotation
# --------
# Rotation phase to run. playbooks/rotate.yml sets it.
elasticsearch_rotation_phase: "{{ rotation_phase | default('added') }}"

# Whether to break the rotation lock of a controller that is known to be dead. `holdfast rotate SECRET -e rotate_take_over=true` sets it.
elasticsearch_rotation_take_over: "{{ rotate_take_over | default(false) }}"

# Whether to renew certificates that are due. `holdfast rotate --due` sets it.
elasticsearch_rotation_due: "{{ rotate_due | default(false) }}"

# Timeout for applications to switch to the new user, such as 10m; a bare number is in seconds. The rotation then stops, and resumes when rerun.
elasticsearch_rotation_drain: 600
