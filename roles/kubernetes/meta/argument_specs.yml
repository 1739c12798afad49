---
argument_specs:
  main:
    short_description: Bootstrap a kubeadm cluster or converge its control plane nodes
    description: The variables in defaults/main.yml, with their types.
    options:
      kubernetes_group:
        description: Inventory group that contains the control plane nodes of this cluster.
        type: str
        default: kubernetes
      kubernetes_members:
        description: Control plane nodes, each with `name`, `address`, `zone` and `fqdn`. Defaults to the hosts in kubernetes_group.
        type: list
        elements: dict
      kubernetes_nodes:
        description: All nodes of this cluster, each with `name`, `address`, `zone` and `fqdn`. A kubelet can only claim these identities. Defaults to the
          hosts in the kubernetes_node group.
        type: list
        elements: dict
      kubernetes_cluster_name:
        description: Name of the cluster. It cannot be changed after bootstrap.
        type: str
        default: site_name | default('holdfast')
      kubernetes_api_port:
        description: Port of the API servers.
        type: int
        default: 6443
      kubernetes_endpoint:
        description: API endpoint for all nodes, which is the node-local load balancer. It cannot be changed after bootstrap.
        type: str
        default: 127.0.0.1:<lookup('holdfast.platform.port', 'kubernetes_node', 'balancer')>
      kubernetes_api_names:
        description: Additional DNS names and addresses of the API, such as a virtual IP (VIP).
        type: list
        elements: str
        default: []
      kubernetes_pod_network:
        description: Pod CIDR. It cannot be changed after bootstrap. The firewall reads it from site_pod_network.
        type: str
        default: site_pod_network | default('10.244.0.0/16')
      kubernetes_service_network:
        description: Service CIDR. It cannot be changed after bootstrap.
        type: str
        default: site_service_network | default('10.96.0.0/16')
      kubernetes_domain:
        description: DNS domain for Services.
        type: str
        default: cluster.local
      kubernetes_image_registry:
        description: Registry for the control plane images.
        type: str
        default: registry.k8s.io
      kubernetes_api_arguments:
        description: Extra API server flags, by name, without the leading dashes. They override the role's flags of the same name.
        type: dict
        default: {}
      kubernetes_controller_manager_arguments:
        description: Extra controller manager flags, by name, without the leading dashes. They override the role's flags of the same name.
        type: dict
        default: {}
      kubernetes_scheduler_arguments:
        description: Extra scheduler flags, by name, without the leading dashes. They override the role's flags of the same name.
        type: dict
        default: {}
      kubernetes_node_monitor_seconds:
        description: Seconds without a heartbeat before a node is marked unreachable and its pods stop receiving requests. If the active controller manager
          fails with the node, its successor restarts the count, which at most doubles the time. A healthy kubelet that waits on a dead connection is silent
          for 45 s (HTTP/2 waits 30 s for a response, then 15 s for a ping).
        type: int
        default: 50
      kubernetes_ignored_checks:
        description: kubeadm preflight checks whose errors are ignored, such as SystemVerification on hosts with cgroup v1.
        type: list
        elements: str
        default: []
      kubernetes_etcd_heartbeat_interval:
        description: Heartbeat interval of the cluster's etcd, in milliseconds. Increase it for links between sites.
        type: int
        default: 100
      kubernetes_etcd_election_timeout:
        description: Milliseconds without a heartbeat before an etcd follower starts an election. Increase it for links between sites.
        type: int
        default: 1000
      kubernetes_etcd_quota_backend_bytes:
        description: Maximum size of the cluster's etcd database, in bytes. etcd refuses writes when the database reaches it.
        type: int
        default: 8589934592
      kubernetes_pod_security_enforce:
        description: Pod Security level that is enforced in namespaces that do not set one.
        type: str
        choices:
          - privileged
          - baseline
          - restricted
        default: baseline
      kubernetes_pod_security_warn:
        description: Pod Security level for warnings and audit log entries in namespaces that do not set one.
        type: str
        choices:
          - privileged
          - baseline
          - restricted
        default: restricted
      kubernetes_pod_security_exempt:
        description: Namespaces that are exempt from Pod Security Admission, such as system namespaces.
        type: list
        elements: str
        default:
          - kube-system
      kubernetes_audit_days:
        description: Days to keep audit log files (CIS Kubernetes Benchmark 1.12, 1.2.17 to 1.2.19).
        type: int
        default: 30
      kubernetes_audit_files:
        description: Number of rotated audit log files to keep.
        type: int
        default: 10
      kubernetes_audit_megabytes:
        description: Size in MB at which the audit log is rotated.
        type: int
        default: 100
      kubernetes_oidc:
        description: OpenID Connect issuers that authenticate users in addition to the site, keyed by a name of your choice. `url` (https) and `audiences`
          (client IDs) must match the issuer. `username` and `groups` are the claims for the user and group names (by default `sub` and `groups`). `required`
          maps claims to the values they must have. `ca` (PEM) is needed if the issuer uses a private CA. In the cluster, users are named `<name>:<username>`.
        type: dict
        default: {}
      kubernetes_certificate_days:
        description: Validity of the control plane certificates, in days.
        type: int
        default: 365
      kubernetes_certificate_renew_days:
        description: Days before expiry at which a deployment renews the control plane certificates, one node at a time. Defaults to a third of their
          lifetime.
        type: int
        default: 121
      kubernetes_ca:
        description: Cluster CAs, each a private key and certificate in PEM format. The first CA signs; all are trusted. Defaults to the site secret
          kubernetes/ca.
        type: list
        elements: str
        no_log: true
      kubernetes_etcd_ca:
        description: CAs of the cluster's etcd, each a private key and certificate in PEM format. The first CA signs; all are trusted. Defaults to the site
          secret kubernetes/etcd_ca.
        type: list
        elements: str
        no_log: true
      kubernetes_front_proxy_ca:
        description: Front proxy CAs, each a private key and certificate in PEM format. The first CA signs; all are trusted. Defaults to the site secret
          kubernetes/front_proxy_ca.
        type: list
        elements: str
        no_log: true
      kubernetes_service_account_keys:
        description: Signing keys for service account tokens, in PEM format. The first key signs; tokens from all keys are accepted. Defaults to the site
          secret kubernetes/service_account.
        type: list
        elements: str
        no_log: true
      kubernetes_encryption_keys:
        description: Keys that encrypt Secrets in etcd, each 32 bytes in base64. The first key encrypts; all keys can decrypt. Defaults to the site secret
          kubernetes/encryption.
        type: list
        elements: str
        no_log: true
      kubernetes_backup_repositories:
        description: Backup repositories, each with `name`, `address`, `port`, `user`, `known_hosts` and `every` (the backup interval in seconds). An empty
          list disables backups. Defaults to the site's backup stores.
        type: list
        elements: dict
      kubernetes_backup_passphrase:
        description: Passphrase that encrypts the backups.
        type: str
        no_log: true
        default: lookup('holdfast.platform.secret', 'kubernetes/backup')
      kubernetes_backup_ssh_key:
        description: Private SSH key that the control plane nodes use to log in to the backup stores.
        type: str
        no_log: true
        default: lookup('holdfast.platform.secret', 'kubernetes/backup_ssh')
      kubernetes_backup_calendar:
        description: Backup schedule, as a systemd.time(7) calendar expression.
        type: str
        default: hourly
      kubernetes_backup_keep:
        description: Number of backups to keep for each period.
        type: dict
        default:
          hourly: 24
          daily: 7
          weekly: 4
          monthly: 12
      kubernetes_restore_time:
        description: 'Backup to restore: a backup ID, or a time (the latest backup before it). An empty string selects the latest backup. If etcd has
          permanently lost quorum, name the surviving control plane node instead: it continues alone with its own data, and no backup is used.
          `holdfast restore kubernetes --to TIME` sets this variable.'
        type: str
        default: ''
      kubernetes_upgrade_workers:
        description: Number of workers in a zone to drain and upgrade concurrently. Control plane nodes are upgraded one at a time.
        type: int
        default: 1
      kubernetes_remove_node:
        description: Node that the `remove` operation removes from the cluster, whether it is up or down; `holdfast remove HOST` sets it.
        type: str
        default: remove_host | default('')
      kubernetes_remove_timeout:
        description: Timeout for draining the node that is being removed, in seconds.
        type: int
        default: 300
      kubernetes_remove_data:
        description: Whether to also delete the etcd data of a removed control plane node. Otherwise, the data is kept in /var/lib/kubernetes/etcd/removed.
        type: bool
        default: false
      kubernetes_rotation_phase:
        description: Phase that the `rotate` operation performs; playbooks/rotate.yml sets it.
        type: str
        choices:
          - added
          - verified
          - switched
          - drained
          - retired
        default: added
  verify:
    short_description: Check the control plane nodes of a Kubernetes cluster
    description: Read-only. Takes the variables of the main entry point.
    options: {}
  backup:
    short_description: Back up a Kubernetes cluster now
    description: Takes the variables of the main entry point. Takes the same backup as the hourly timer on the control plane nodes.
    options: {}
  prepare:
    short_description: Install and configure the control plane without starting it
    description: Takes the variables of the main entry point. Afterwards, empty hosts can be restored.
    options: {}
  restore:
    short_description: Restore a Kubernetes cluster from a backup
    description: Takes the variables of the main entry point. Restores all control plane nodes at once, and keeps their previous data.
    options: {}
  rotate:
    short_description: Perform a rotation phase on a Kubernetes cluster
    description: Takes the variables of the main entry point. Safe to rerun.
    options: {}
  upgrade:
    short_description: Upgrade a Kubernetes cluster to the version in the lock file
    description: Takes the variables of the main entry point. Upgrades the API servers first, then drains and upgrades one node at a time.
    options: {}
  remove:
    short_description: Remove a node from a Kubernetes cluster
    description: Takes the variables of the main entry point. The node may be down. A control plane node is also removed from etcd.
    options: {}
  drill:
    short_description: Test the latest backup of a Kubernetes cluster
    description: Takes the variables of the main entry point. Only reads from the cluster, and removes everything that the drill starts.
    options: {}
