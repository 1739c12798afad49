---
# Members
# -------
# Inventory group that holds the members of this cluster.
elasticsearch_group: elasticsearch

# Hosts that are members: `name`, `address`, `zone` and `fqdn` each.
elasticsearch_members: "{{ lookup('holdfast.platform.hosts', elasticsearch_group) }}"

# What a member does: `master` (may lead the cluster), `data` or tiers of it such as `data_hot`, `ingest`, ... Give hosts other ones to have members for
# one thing alone; an empty list makes a member that only passes requests on.
elasticsearch_node_roles: [master, data, ingest]

# The cluster's name. It can't change once the cluster is formed.
elasticsearch_cluster_name: "{{ site_name | default('holdfast') }}"

# Version
# -------
# Version or series that installations and upgrades are limited to, quoted: "8.19.4", "8.19" or "8". Empty allows the newest. Only the playbook `upgrade`
# changes the version of a running cluster, and a new member always gets the version of the others.
elasticsearch_version: ""

# Ports
# -----
# Port for clients.
elasticsearch_http_port: "{{ lookup('holdfast.platform.port', 'elasticsearch', 'http') }}"

# Port by which members talk to each other.
elasticsearch_transport_port: "{{ lookup('holdfast.platform.port', 'elasticsearch', 'transport') }}"

# Port of the exporter, which gives Elasticsearch's metrics. It runs where somebody asks: sites with Prometheus.
elasticsearch_metrics_port: "{{ lookup('holdfast.platform.port', 'elasticsearch', 'metrics') }}"

# Memory and settings
# -------------------
# Heap size, such as 8GiB; a bare number is in MiB. The host needs twice as much memory. 0 is Elasticsearch's own rule, half of the memory and at most
# 31 GiB, for hosts that carry nothing else.
elasticsearch_heap: 0

# Files that a member may have open. It does not start below 65535.
elasticsearch_open_files: 65535

# Other settings of elasticsearch.yml, by name; a change restarts the members one at a time. What the cluster stands on is refused.
elasticsearch_settings: {}

# Secure settings for the keystore, by name, such as the keys of an object store; a change restarts the members one at a time. Others in it stay.
elasticsearch_keystore: {}

# What the cluster keeps about itself
# -----------------------------------
# Bodies are those of Elasticsearch's own interface. What is declared no more is removed, if nobody has changed it since.
# Persistent cluster settings, with dotted names or nested. They take effect without a restart.
elasticsearch_cluster_settings: {}

# Repositories of snapshots, by name, with `type` and `settings`. All members have to reach them; copies go into each that is not `readonly`.
elasticsearch_repositories: {}

# Policies of snapshot lifecycle management, by name, for snapshots besides the copies below.
elasticsearch_snapshot_lifecycles: {}

# Policies of index lifecycle management, by name.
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

# Roles, by name: what their users may do.
elasticsearch_roles: {}

# Role mappings, by name.
elasticsearch_role_mappings: {}

# What applications log in with, by name, as P(holdfast.platform.elasticsearch_users#lookup) takes them.
elasticsearch_users: {}

# Secrets
# -------
# Administrator, and password. Each member knows them by itself, so that they count when the cluster has no master, too.
elasticsearch_admin_user: "{{ lookup('holdfast.platform.user', 'elasticsearch/admin', 'holdfast') }}"
elasticsearch_admin_password: "{{ lookup('holdfast.platform.secret', 'elasticsearch/admin') }}"

# What the members make copies with.
elasticsearch_copies_password: "{{ lookup('holdfast.platform.secret', 'elasticsearch/copies') }}"

# Access to etcd
# --------------
# Base URLs of the etcd members; the lock lies there that lets one member at a time stop.
elasticsearch_etcd_endpoints: >-
  {{ lookup('holdfast.platform.hosts', 'etcd') | holdfast.platform.endpoints(lookup('holdfast.platform.port', 'etcd', 'client')) }}

# User, password and key prefix there.
elasticsearch_etcd_user: "{{ lookup('holdfast.platform.user', 'elasticsearch/etcd', 'elasticsearch') }}"
elasticsearch_etcd_password: "{{ lookup('holdfast.platform.secret', 'elasticsearch/etcd') }}"
elasticsearch_etcd_prefix: /holdfast/elasticsearch/

# Backup
# ------
# When a copy goes into the repositories, as systemd.time(7) writes it.
elasticsearch_backup_calendar: hourly

# How many snapshots are kept of each period; `last` and `yearly` are possible too. Periods that you leave out keep their defaults.
elasticsearch_backup_keep: {hourly: 24, daily: 7, weekly: 4, monthly: 12}

# Patterns of indices and data streams that snapshots leave out. By default traces and all logs but the audit tier, which would outlive their retention there.
elasticsearch_backup_exclude: [holdfast-logs-short-*, holdfast-logs-long-*, holdfast-traces-*]

# Restore
# -------
# Copy that the verb `restore` takes: its name, or a time (the newest copy before it); empty is the newest.
# `holdfast restore elasticsearch --to TIME` sets it.
elasticsearch_restore_time: ""

# Indices and data streams that come back, also with `*`; an empty list means all that the cluster lacks.
elasticsearch_restore_indices: []

# What is put before their names, to have them beside those that are there.
elasticsearch_restore_prefix: ""

# UUID of the cluster whose snapshot is restored, or `current`. Needed only if the snapshots that fit are of several clusters.
elasticsearch_restore_cluster: ""

# Whether users, roles, API keys, templates, policies and settings are restored too: `always`, `never`, or `auto` for a complete restore onto a new,
# unused cluster.
elasticsearch_restore_global_state: auto

# Removal
# -------
# Member that the verb `remove` takes out of the cluster, dead or alive; `holdfast remove HOST` sets it.
elasticsearch_remove_member: "{{ remove_host | default('') }}"

# Time for moving its shards to the other members, such as 10h; a bare number is in seconds.
elasticsearch_remove_drain: 3600

# Rotation
# --------
# Phase that the verb `rotate` carries out; playbooks/rotate.yml sets it.
elasticsearch_rotation_phase: "{{ rotation_phase | default('added') }}"

# Whether the controller that is at work on one is known to be dead; `holdfast rotate SECRET -e rotate_take_over=true` sets it.
elasticsearch_rotation_take_over: "{{ rotate_take_over | default(false) }}"

# Whether certificates that are old get their successors; `holdfast rotate --due` sets it.
elasticsearch_rotation_due: "{{ rotate_due | default(false) }}"

# Time for applications to switch to the new user, such as 10m; a bare number is in seconds. After it the rotation stops, and resumes when it is run again.
elasticsearch_rotation_drain: 600
