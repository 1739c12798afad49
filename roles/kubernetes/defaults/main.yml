---
# Members
# -------
# Inventory group that holds the control planes of this cluster.
kubernetes_group: kubernetes

# Hosts that are control planes: `name`, `address`, `zone` and `fqdn` each.
kubernetes_members: "{{ lookup('holdfast.platform.hosts', kubernetes_group) }}"

# Hosts that are its nodes, likewise: what a kubelet may call itself.
kubernetes_nodes: "{{ lookup('holdfast.platform.hosts', 'kubernetes_node') }}"

# Name of the cluster; it can't change once the cluster is formed.
kubernetes_cluster_name: "{{ site_name | default('holdfast') }}"

# Network
# -------
# Port of the API servers.
kubernetes_api_port: "{{ lookup('holdfast.platform.port', 'kubernetes', 'api') }}"

# Where every node reaches the API: the balancer on the node itself. It can't change once the cluster is formed.
kubernetes_endpoint: "127.0.0.1:{{ lookup('holdfast.platform.port', 'kubernetes_node', 'balancer') }}"

# Further names and addresses under which the API is reached, such as a virtual address.
kubernetes_api_names: []

# Addresses of pods and of services; they can't change once the cluster is formed. The firewall knows the first one as site_pod_network.
kubernetes_pod_network: "{{ site_pod_network | default('10.244.0.0/16') }}"
kubernetes_service_network: "{{ site_service_network | default('10.96.0.0/16') }}"

# Domain of services.
kubernetes_domain: cluster.local

# Registry of the images of the control plane.
kubernetes_image_registry: registry.k8s.io

# Programs
# --------
# Further flags of the API server, the controller manager and the scheduler, by name, without the dashes in front. A flag that stands here
# takes the place of the role's own.
kubernetes_api_arguments: {}
kubernetes_controller_manager_arguments: {}
kubernetes_scheduler_arguments: {}

# Seconds without a sign of life after which a node counts as lost, and its pods get no more requests. When the controller manager that
# counts them is lost with it, another one begins anew: twice as long, at most. A kubelet that waits for a dead connection is silent for
# 45 s (HTTP/2: 30 s without an answer, then 15 s for a ping), and is not lost.
kubernetes_node_monitor_seconds: 50

# Checks of kubeadm whose failure is accepted, such as SystemVerification on hosts with cgroup v1.
kubernetes_ignored_checks: []

# etcd
# ----
# Milliseconds between heartbeats, and without one before a follower stands for election; raise both on links between sites.
kubernetes_etcd_heartbeat_interval: 100
kubernetes_etcd_election_timeout: 1000

# Largest size of the database, in bytes. etcd stops writing when it is reached.
kubernetes_etcd_quota_backend_bytes: 8589934592

# Security
# --------
# Pod Security level of namespaces that don't say one: what is refused, and what is warned of and written to the audit log.
kubernetes_pod_security_enforce: baseline
kubernetes_pod_security_warn: restricted

# Namespaces that are left out of it: the system's own.
kubernetes_pod_security_exempt: [kube-system]

# Audit log: days and number of files that are kept, and the size of one in MB (CIS Kubernetes Benchmark 1.12, 1.2.17 to 1.2.19).
kubernetes_audit_days: 30
kubernetes_audit_files: 10
kubernetes_audit_megabytes: 100

# Who lets people in besides the site: OpenID Connect issuers by a name of yours. `url` (https) and `audiences` (client ids) as the issuer has
# them; `username` and `groups`, the claims that name a person and their groups (`sub` and `groups`); `required`, claims with the value that
# they have to have; `ca`, PEM, where the issuer's certificate is not a public one's. In the cluster they are called `<name>:<username>`.
kubernetes_oidc: {}

# How long certificates of the control plane are good.
kubernetes_certificate_days: 365

# Days of life left with which a run renews them, one control plane at a time: a third of their life.
kubernetes_certificate_renew_days: "{{ (kubernetes_certificate_days | int / 3) | int }}"

# The cluster's authorities: private key and certificate each, PEM; the first one signs, all are trusted.
kubernetes_ca: "{{ query('holdfast.platform.secret', 'kubernetes/ca', version='accepted') }}"
kubernetes_etcd_ca: "{{ query('holdfast.platform.secret', 'kubernetes/etcd_ca', version='accepted') }}"
kubernetes_front_proxy_ca: "{{ query('holdfast.platform.secret', 'kubernetes/front_proxy_ca', version='accepted') }}"

# Keys of the tokens of service accounts, PEM; the first one signs, all are taken.
kubernetes_service_account_keys: "{{ query('holdfast.platform.secret', 'kubernetes/service_account', version='accepted') }}"

# Keys that Secrets are encrypted with in etcd, base64 of 32 bytes; the first one is written with, all are read with.
kubernetes_encryption_keys: "{{ query('holdfast.platform.secret', 'kubernetes/encryption', version='accepted') }}"

# Backup
# ------
# Where copies go: `name`, `address`, `port`, `user`, `known_hosts` and `every` (seconds between two copies) of each repository. An empty list
# makes no backups.
kubernetes_backup_repositories: "{{ lookup('holdfast.platform.backup_repositories', 'kubernetes') }}"

# Passphrase of the repositories, and the key that their hosts know the control planes by.
kubernetes_backup_passphrase: "{{ lookup('holdfast.platform.secret', 'kubernetes/backup') }}"
kubernetes_backup_ssh_key: "{{ lookup('holdfast.platform.secret', 'kubernetes/backup_ssh') }}"

# When a copy is made, as systemd.time(7) writes it.
kubernetes_backup_calendar: hourly

# How many copies are kept of each period.
kubernetes_backup_keep: {hourly: 24, daily: 7, weekly: 4, monthly: 12}

# Restore
# -------
# Copy that the verb `restore` takes: its id, or a time (the newest copy before it); empty is the newest. The name of a control plane
# takes none, and lets that one go on alone with its data, when etcd's quorum is lost for good.
# `holdfast restore kubernetes --to TIME` sets it.
kubernetes_restore_time: ""

# Upgrade
# -------
# How many workers of a zone are drained and upgraded at the same time; control planes go one by one.
kubernetes_upgrade_workers: 1

# Removal
# -------
# Node that the verb `remove` takes out of the cluster, dead or alive; `holdfast remove HOST` sets it.
kubernetes_remove_node: "{{ remove_host | default('') }}"

# Seconds until it has to be empty.
kubernetes_remove_timeout: 300

# Whether the data of a control plane's etcd are deleted, too. They are kept as /var/lib/kubernetes/etcd/removed otherwise.
kubernetes_remove_data: false

# Rotation
# --------
# Phase that the verb `rotate` carries out; playbooks/rotate.yml sets it.
kubernetes_rotation_phase: "{{ rotation_phase | default('added') }}"
