---
argument_specs:
  main:
    short_description: Form a kubeadm cluster or keep its control planes as declared
    description: The variables of defaults/main.yml, with their types.
    options:
      kubernetes_group:
        description: Inventory group that holds the control planes of this cluster.
        type: str
        default: kubernetes
      kubernetes_members:
        description: 'Hosts that are control planes: name, address, zone and fqdn each. By default those of kubernetes_group.'
        type: list
        elements: dict
      kubernetes_nodes:
        description: 'Hosts that are nodes of this cluster: name, address, zone and fqdn each. By default those of the group
          kubernetes_node.'
        type: list
        elements: dict
      kubernetes_cluster_name:
        description: Name of the cluster; it can't change once the cluster is formed.
        type: str
        default: site_name | default('holdfast')
      kubernetes_api_port:
        description: Port of the API servers.
        type: int
        default: 6443
      kubernetes_endpoint:
        description: 'Where every node reaches the API: the balancer on the node itself. It can''t change once the cluster
          is formed.'
        type: str
        default: 127.0.0.1:<lookup('holdfast.platform.port', 'kubernetes_node', 'balancer')>
      kubernetes_api_names:
        description: Further names and addresses under which the API is reached, such as a virtual address.
        type: list
        elements: str
        default: []
      kubernetes_pod_network:
        description: Network of the pods. It can't change once the cluster is formed.
        type: str
        default: site_pod_network | default('10.244.0.0/16')
      kubernetes_service_network:
        description: Network of the services. It can't change once the cluster is formed.
        type: str
        default: site_service_network | default('10.96.0.0/16')
      kubernetes_domain:
        description: DNS domain of the services.
        type: str
        default: cluster.local
      kubernetes_image_registry:
        description: Registry of the images of the control plane.
        type: str
        default: registry.k8s.io
      kubernetes_api_arguments:
        description: Further flags of the API server, by name, without the dashes in front.
        type: dict
        default: {}
      kubernetes_controller_manager_arguments:
        description: Further flags of the controller manager, by name, without the dashes in front.
        type: dict
        default: {}
      kubernetes_scheduler_arguments:
        description: Further flags of the scheduler, by name, without the dashes in front.
        type: dict
        default: {}
      kubernetes_node_monitor_seconds:
        description: Seconds without a sign of life after which a node counts as lost, and its pods get no more requests.
        type: int
        default: 50
      kubernetes_ignored_checks:
        description: Checks of kubeadm whose failure is accepted, such as SystemVerification on hosts with cgroup v1.
        type: list
        elements: str
        default: []
      kubernetes_etcd_heartbeat_interval:
        description: Milliseconds between heartbeats of the cluster's etcd.
        type: int
        default: 100
      kubernetes_etcd_election_timeout:
        description: Milliseconds without a heartbeat after which the cluster's etcd chooses another leader.
        type: int
        default: 1000
      kubernetes_etcd_quota_backend_bytes:
        description: Largest size of the cluster's etcd database, in bytes. Nothing can be written when it is reached.
        type: int
        default: 8589934592
      kubernetes_pod_security_enforce:
        description: Pod Security level that is enforced in namespaces that name none.
        type: str
        choices:
          - privileged
          - baseline
          - restricted
        default: baseline
      kubernetes_pod_security_warn:
        description: Pod Security level that is warned of in namespaces that name none.
        type: str
        choices:
          - privileged
          - baseline
          - restricted
        default: restricted
      kubernetes_pod_security_exempt:
        description: Namespaces where no Pod Security level holds, such as the system's own.
        type: list
        elements: str
        default:
          - kube-system
      kubernetes_audit_days:
        description: Days that files of the audit log are kept.
        type: int
        default: 30
      kubernetes_audit_files:
        description: How many old files of the audit log are kept.
        type: int
        default: 10
      kubernetes_audit_megabytes:
        description: Size in MB at which the audit log begins a new file.
        type: int
        default: 100
      kubernetes_oidc:
        description: 'Who lets people in besides the site: OpenID Connect issuers by a name of yours. `url` (https) and `audiences`
          (client ids) as the issuer has them; `username` and `groups`, the claims that name a person and their groups (`sub`
          and `groups`); `required`, claims with the value that they have to have; `ca`, PEM, where the issuer''s certificate
          is not a public one''s. In the cluster they are called `<name>:<username>`.'
        type: dict
        default: {}
      kubernetes_certificate_days:
        description: Days that certificates of the control planes are valid.
        type: int
        default: 365
      kubernetes_certificate_renew_days:
        description: Days before their end at which a run renews the control planes' certificates, one control plane at a
          time.
        type: int
        default: 121
      kubernetes_ca:
        description: 'The cluster''s own CA: private key and certificate, PEM. The first one signs, all in the list are trusted.
          By default the site''s secret kubernetes/ca.'
        type: list
        elements: str
        no_log: true
      kubernetes_etcd_ca:
        description: 'The CA of the cluster''s etcd: private key and certificate, PEM. The first one signs, all in the list
          are trusted. By default the site''s secret kubernetes/etcd_ca.'
        type: list
        elements: str
        no_log: true
      kubernetes_front_proxy_ca:
        description: 'The CA of the front proxy: private key and certificate, PEM. The first one signs, all in the list are
          trusted. By default the site''s secret kubernetes/front_proxy_ca.'
        type: list
        elements: str
        no_log: true
      kubernetes_service_account_keys:
        description: Keys that sign the tokens of service accounts, PEM. The first one signs, tokens of all in the list are
          accepted. By default the site's secret kubernetes/service_account.
        type: list
        elements: str
        no_log: true
      kubernetes_encryption_keys:
        description: Keys that encrypt Secrets in etcd, base64 of 32 bytes. The first one encrypts, all in the list can read.
          By default the site's secret kubernetes/encryption.
        type: list
        elements: str
        no_log: true
      kubernetes_backup_repositories:
        description: 'Where copies go: name, address, port, user, known_hosts and every (seconds between two copies) of each
          store. An empty list makes no backups. By default the site''s backup stores.'
        type: list
        elements: dict
      kubernetes_backup_passphrase:
        description: Passphrase that encrypts the copies.
        type: str
        no_log: true
        default: lookup('holdfast.platform.secret', 'kubernetes/backup')
      kubernetes_backup_ssh_key:
        description: Private key with which the control planes log in to the backup stores.
        type: str
        no_log: true
        default: lookup('holdfast.platform.secret', 'kubernetes/backup_ssh')
      kubernetes_backup_calendar:
        description: When a copy is made, as systemd.time(7) writes it.
        type: str
        default: hourly
      kubernetes_backup_keep:
        description: How many copies are kept of each period.
        type: dict
        default:
          hourly: 24
          daily: 7
          weekly: 4
          monthly: 12
      kubernetes_restore_time:
        description: 'Copy that a restore takes: its id, or a time (the newest copy before it); empty for the newest. Or the
          name of the last control plane, which then goes on alone.'
        type: str
        default: ''
      kubernetes_upgrade_workers:
        description: How many workers of a zone are drained and upgraded at the same time; control planes go one by one.
        type: int
        default: 1
      kubernetes_remove_node:
        description: Node that the verb remove takes out of the cluster, dead or alive; holdfast remove HOST sets it.
        type: str
        default: remove_host | default('')
      kubernetes_remove_timeout:
        description: Seconds until a node that is removed has to be empty.
        type: int
        default: 300
      kubernetes_remove_data:
        description: Whether the data of a control plane's etcd are deleted, too. They are kept as /var/lib/kubernetes/etcd/removed
          otherwise.
        type: bool
        default: false
      kubernetes_rotation_phase:
        description: Phase that the verb `rotate` carries out; playbooks/rotate.yml sets it.
        type: str
        choices:
          - added
          - verified
          - switched
          - drained
          - retired
        default: added
  verify:
    short_description: Check the control planes of a Kubernetes cluster
    description: Reads only. Takes the variables of the entry point main.
    options: {}
  backup:
    short_description: Copy a Kubernetes cluster now
    description: Takes the variables of the entry point main. What the timer on the control planes does every hour.
    options: {}
  restore:
    short_description: Bring a Kubernetes cluster back from a copy
    description: Takes the variables of the entry point main. All control planes at once; their old data are kept aside.
    options: {}
  rotate:
    short_description: The part of a Kubernetes cluster in a rotation
    description: Takes the variables of the entry point main. Can be run any number of times.
    options: {}
  upgrade:
    short_description: Bring a Kubernetes cluster to the version of the lock file
    description: Takes the variables of the entry point main. API servers first, then one node after the other, drained.
    options: {}
  remove:
    short_description: Take a node out of a Kubernetes cluster
    description: Takes the variables of the entry point main. The node may be dead; a control plane leaves etcd, too.
    options: {}
  drill:
    short_description: Prove the newest copy of a Kubernetes cluster
    description: Takes the variables of the entry point main. The cluster is only read; what the drill starts it removes.
    options: {}
