---
# Members
# -------
# Inventory group that contains the control plane nodes of this cluster.
kubernetes_group: kubernetes

# Control plane nodes, each with `name`, `address`, `zone` and `fqdn`.
kubernetes_members: "{{ lookup('holdfast.platform.hosts', kubernetes_group) }}"

# All nodes of this cluster, each with `name`, `address`, `zone` and `fqdn`. A kubelet can only claim these identities.
kubernetes_nodes: "{{ lookup('holdfast.platform.hosts', 'kubernetes_node') }}"

# Name of the cluster. It cannot be changed after bootstrap.
kubernetes_cluster_name: "{{ site_name | default('holdfast') }}"

# Network
# -------
# Port of the API servers.
kubernetes_api_port: "{{ lookup('holdfast.platform.port', 'kubernetes', 'api') }}"

# API endpoint for all nodes, which is the node-local load balancer. It cannot be changed after bootstrap.
kubernetes_endpoint: "127.0.0.1:{{ lookup('holdfast.platform.port', 'kubernetes_node', 'balancer') }}"

# Additional DNS names and addresses of the API, such as a virtual IP (VIP).
kubernetes_api_names: []

# Pod CIDR. It cannot be changed after bootstrap. The firewall reads it from site_pod_network.
kubernetes_pod_network: "{{ site_pod_network | default('10.244.0.0/16') }}"

# Service CIDR. It cannot be changed after bootstrap.
kubernetes_service_network: "{{ site_service_network | default('10.96.0.0/16') }}"

# DNS domain for Services.
kubernetes_domain: cluster.local

# Registry for the control plane images.
kubernetes_image_registry: registry.k8s.io

# Components
# ----------
# Extra API server flags, by name, without the leading dashes. They override the role's flags of the same name.
kubernetes_api_arguments: {}

# Extra controller manager flags, by name, without the leading dashes. They override the role's flags of the same name.
kubernetes_controller_manager_arguments: {}

# Extra scheduler flags, by name, without the leading dashes. They override the role's flags of the same name.
kubernetes_scheduler_arguments: {}

# Seconds without a heartbeat before a node is marked unreachable and its pods stop receiving requests. If the active controller manager fails with the node,
# its successor restarts the count, which at most doubles the time. A healthy kubelet that waits on a dead connection is silent for 45 s (HTTP/2 waits 30 s
# for a response, then 15 s for a ping).
kubernetes_node_monitor_seconds: 50

# kubeadm preflight checks whose errors are ignored, such as SystemVerification on hosts with cgroup v1.
kubernetes_ignored_checks: []

# etcd
# ----
# Heartbeat interval of the cluster's etcd, in milliseconds. Increase it for links between sites.
kubernetes_etcd_heartbeat_interval: 100

# Milliseconds without a heartbeat before an etcd follower starts an election. Increase it for links between sites.
kubernetes_etcd_election_timeout: 1000

# Maximum size of the cluster's etcd database, in bytes. etcd refuses writes when the database reaches it.
kubernetes_etcd_quota_backend_bytes: 8589934592

# Security
# --------
# Pod Security level that is enforced in namespaces that do not set one.
kubernetes_pod_security_enforce: baseline

# Pod Security level for warnings and audit log entries in namespaces that do not set one.
kubernetes_pod_security_warn: restricted

# Namespaces that are exempt from Pod Security Admission, such as system namespaces.
kubernetes_pod_security_exempt: [kube-system]

# Days to keep audit log files (CIS Kubernetes Benchmark 1.12, 1.2.17 to 1.2.19).
kubernetes_audit_days: 30

# Number of rotated audit log files to keep.
kubernetes_audit_files: 10

# Size in MB at which the audit log is rotated.
kubernetes_audit_megabytes: 100

# OpenID Connect issuers that authenticate users in addition to the site, keyed by a name of your choice. `url` (https) and `audiences` (client IDs) must
# match the issuer. `username` and `groups` are the claims for the user and group names (by default `sub` and `groups`). `required` maps claims to the values
# they must have. `ca` (PEM) is needed if the issuer uses a private CA. In the cluster, users are named `<name>:<username>`.
kubernetes_oidc: {}

# Validity of the control plane certificates, in days.
kubernetes_certificate_days: 365

# Days before expiry at which a deployment renews the control plane certificates, one node at a time. Defaults to a third of their lifetime.
kubernetes_certificate_renew_days: "{{ (kubernetes_certificate_days | int / 3) | int }}"

# Cluster CAs, each a private key and certificate in PEM format. The first CA signs; all are trusted.
kubernetes_ca: "{{ query('holdfast.platform.secret', 'kubernetes/ca', version='accepted') }}"

# CAs of the cluster's etcd, each a private key and certificate in PEM format. The first CA signs; all are trusted.
kubernetes_etcd_ca: "{{ query('holdfast.platform.secret', 'kubernetes/etcd_ca', version='accepted') }}"

# Front proxy CAs, each a private key and certificate in PEM format. The first CA signs; all are trusted.
kubernetes_front_proxy_ca: "{{ query('holdfast.platform.secret', 'kubernetes/front_proxy_ca', version='accepted') }}"

# Signing keys for service account tokens, in PEM format. The first key signs; tokens from all keys are accepted.
kubernetes_service_account_keys: "{{ query('holdfast.platform.secret', 'kubernetes/service_account', version='accepted') }}"

# Keys that encrypt Secrets in etcd, each 32 bytes in base64. The first key encrypts; all keys can decrypt.
kubernetes_encryption_keys: "{{ query('holdfast.platform.secret', 'kubernetes/encryption', version='accepted') }}"

# Backup
# ------
# Backup repositories, each with `name`, `address`, `port`, `user`, `known_hosts` and `every` (the backup interval in seconds). An empty list disables
# backups.
kubernetes_backup_repositories: "{{ lookup('holdfast.platform.backup_repositories', 'kubernetes') }}"

# Passphrase that encrypts the backups.
kubernetes_backup_passphrase: "{{ lookup('holdfast.platform.secret', 'kubernetes/backup') }}"

# Private SSH key that the control plane nodes use to log in to the backup stores.
kubernetes_backup_ssh_key: "{{ lookup('holdfast.platform.secret', 'kubernetes/backup_ssh') }}"

# Backup schedule, as a systemd.time(7) calendar expression.
kubernetes_backup_calendar: hourly

# Number of backups to keep for each period.
kubernetes_backup_keep: {hourly: 24, daily: 7, weekly: 4, monthly: 12}

# Restore
# -------
# Backup to restore: a backup ID, or a time (the latest backup before it). An empty string selects the latest backup. If etcd has permanently lost quorum,
# name the surviving control plane node instead: it continues alone with its own data, and no backup is used. `holdfast restore kubernetes --to TIME` sets
# this variable.
kubernetes_restore_time: ""

# Upgrade
# -------
# Number of workers in a zone to drain and upgrade concurrently. Control plane nodes are upgraded one at a time.
kubernetes_upgrade_workers: 1

# Removal
# -------
# Node that the `remove` operation removes from the cluster, whether it is up or down; `holdfast remove HOST` sets it.
kubernetes_remove_node: "{{ remove_host | default('') }}"

# Timeout for draining the node that is being removed, in seconds.
kubernetes_remove_timeout: 300

# Whether to also delete the etcd data of a removed control plane node. Otherwise, the data is kept in /var/lib/kubernetes/etcd/removed.
kubernetes_remove_data: false

# Rotation
# --------
# Phase that the `rotate` operation performs; playbooks/rotate.yml sets it.
kubernetes_rotation_phase: "{{ rotation_phase | default('added') }}"
