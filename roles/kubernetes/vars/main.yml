---
__kubernetes_self: "{{ kubernetes_members | selectattr('name', 'equalto', inventory_hostname) | first }}"
__kubernetes_version: "{{ lookup('holdfast.platform.artifact', 'kubernetes') }}"
__kubernetes_server: "https://{{ kubernetes_endpoint }}"
__kubernetes_certificate: "-----BEGIN CERTIFICATE-----[^-]+-----END CERTIFICATE-----"
__kubernetes_key: "-----BEGIN PRIVATE KEY-----[^-]+-----END PRIVATE KEY-----"

# The configuration passed to kubeadm. The file on the host is only for reference.
__kubernetes_config: "{{ role_path }}/templates/etc/kubernetes/kubeadm.yaml.j2"

# Only root can read the keys. The module reconciles everything that depends on a file by comparing the static pods.
__kubernetes_files: "{{ __kubernetes_own_files | combine(__kubernetes_backup | holdfast.platform.backup_files) }}"
__kubernetes_own_files:
  /etc/kubernetes/pki/*.key: {mode: "0600"}
  /etc/holdfast/kubernetes/encryption.yaml: {mode: "0600"}
  # The scripts come from the collection's own modules, so hosts run the code that is tested.
  /usr/local/lib/holdfast/kubernetes/approve:
    {mode: "0755", content: "{{ __kubernetes_interpreter ~ lookup('ansible.builtin.file', __kubernetes_sources ~ '/_kubernetes/approve.py') }}\n"}
  /usr/local/lib/holdfast/kubernetes/snapshot:
    {mode: "0755", content: "{{ __kubernetes_interpreter ~ lookup('ansible.builtin.file', __kubernetes_sources ~ '/_etcd/snapshot.py') }}\n"}
  /usr/local/lib/holdfast/kubernetes/maintain:
    {mode: "0755", content: "{{ __kubernetes_interpreter ~ lookup('ansible.builtin.file', __kubernetes_sources ~ '/_etcd/maintenance.py') }}\n"}
  /etc/systemd/system/holdfast-kubernetes-approve.*: {unit: holdfast-kubernetes-approve.timer, effect: restart}
  /etc/systemd/system/holdfast-maintain-kubernetes.*: {unit: holdfast-maintain-kubernetes.timer, effect: restart}
__kubernetes_sources: "{{ role_path }}/../../plugins/module_utils"
__kubernetes_interpreter: "#!/usr/bin/python3\n"

# The backup: an etcd snapshot and the encryption keys needed to read it.
__kubernetes_backups: "{{ kubernetes_backup_repositories | length > 0 }}"
__kubernetes_backup_timer: holdfast-backup-kubernetes.timer
__kubernetes_settings: /etc/holdfast/backup/kubernetes/settings.json
__kubernetes_backup:
  service: kubernetes
  title: Kubernetes
  cluster: "{{ kubernetes_cluster_name }}"
  after: kubelet.service
  produce:
    - /usr/local/lib/holdfast/kubernetes/snapshot
    - /etc/holdfast/kubernetes/encryption.yaml
  environment: "{{ __kubernetes_ctl }}"
  repositories: "{{ kubernetes_backup_repositories }}"
  passphrase: "{{ kubernetes_backup_passphrase }}"
  ssh_key: "{{ kubernetes_backup_ssh_key }}"
  calendar: "{{ kubernetes_backup_calendar }}"
  keep: "{{ kubernetes_backup_keep | holdfast.platform.typed('kubernetes_backup_keep') }}"

# Checksum of the files that the API server reads only at startup. It is in the pod's environment, so changing a file restarts the pod.
__kubernetes_config_checksum: "{{ (lookup('ansible.builtin.template', __kubernetes_templates ~ 'audit.yaml.j2')
  ~ lookup('ansible.builtin.template', __kubernetes_templates ~ 'admission.yaml.j2')
  ~ __kubernetes_service_account_public | join ~ __kubernetes_ca_checksum) | hash('sha256') }}"
__kubernetes_service_account_public: "{{ [kubernetes_service_account_keys] | flatten | map('holdfast.platform.public_key') | list }}"
__kubernetes_templates: "{{ role_path }}/templates/etc/holdfast/kubernetes/"

# Checksum of the trusted CAs, regardless of which one signs. Components read them only at startup, so a change restarts the components.
__kubernetes_ca_checksum: "{{ [kubernetes_ca, kubernetes_etcd_ca, kubernetes_front_proxy_ca] | flatten
  | map('regex_search', __kubernetes_certificate) | sort | join | hash('sha256') }}"

# Flags, by name.
__kubernetes_api_arguments:
  admission-control-config-file: /etc/holdfast/kubernetes/admission.yaml
  audit-log-maxage: "{{ kubernetes_audit_days }}"
  audit-log-maxbackup: "{{ kubernetes_audit_files }}"
  audit-log-maxsize: "{{ kubernetes_audit_megabytes }}"
  audit-log-path: /var/log/kubernetes/audit/audit.log
  audit-policy-file: /etc/holdfast/kubernetes/audit.yaml
  authentication-config: /etc/holdfast/kubernetes/authentication.yaml
  encryption-provider-config: /etc/holdfast/kubernetes/encryption.yaml
  encryption-provider-config-automatic-reload: true
  kubelet-certificate-authority: /etc/kubernetes/pki/ca.crt
  profiling: false
  service-account-extend-token-expiration: false
  tls-min-version: VersionTLS12
__kubernetes_controller_manager_arguments:
  cluster-signing-cert-file: /etc/kubernetes/pki/signer.crt     # ca.crt contains two certificates during a CA rotation
  node-monitor-grace-period: "{{ kubernetes_node_monitor_seconds }}s"
  profiling: false
  terminated-pod-gc-threshold: 1000
__kubernetes_scheduler_arguments:
  profiling: false
__kubernetes_etcd_arguments:
  election-timeout: "{{ kubernetes_etcd_election_timeout }}"
  heartbeat-interval: "{{ kubernetes_etcd_heartbeat_interval }}"
  quota-backend-bytes: "{{ kubernetes_etcd_quota_backend_bytes }}"

# etcd client credentials, also used by the guard, whose lock is in the cluster's own etcd.
__kubernetes_etcd:
  ca: /etc/kubernetes/pki/etcd/ca.crt
  certificate: /etc/kubernetes/pki/etcd/healthcheck-client.crt
  key: /etc/kubernetes/pki/etcd/healthcheck-client.key
# Environment for etcdctl to reach the local member.
__kubernetes_ctl:
  ETCDCTL_ENDPOINTS: https://127.0.0.1:2379
  ETCDCTL_CACERT: "{{ __kubernetes_etcd.ca }}"
  ETCDCTL_CERT: "{{ __kubernetes_etcd.certificate }}"
  ETCDCTL_KEY: "{{ __kubernetes_etcd.key }}"
  ETCDCTL_COMMAND_TIMEOUT: 120s
__kubernetes_etcd_endpoints: "{{ kubernetes_members | holdfast.platform.endpoints(2379) }}"
__kubernetes_etcd_members: "{{ dict(kubernetes_members | map(attribute='name') | zip(__kubernetes_etcd_endpoints)) }}"
__kubernetes_guard:
  kind: kubernetes
  name: "{{ inventory_hostname }}"
  controller: "{{ lookup('holdfast.platform.controller') }}"
  members: "{{ __kubernetes_etcd_members }}"
  servers: "{{ dict(kubernetes_members | map(attribute='name') | zip(kubernetes_members | holdfast.platform.endpoints(kubernetes_api_port))) }}"
  access: "{{ __kubernetes_etcd }}"
  lock: "{{ __kubernetes_etcd | combine({'endpoints': __kubernetes_etcd_endpoints, 'prefix': '/holdfast/kubernetes/guard/'}) }}"

__kubernetes_units: >-
  {{ ['holdfast-kubernetes-approve.timer', 'holdfast-maintain-kubernetes.timer']
     + ([__kubernetes_backup_timer] if __kubernetes_backups else []) }}

# etcd connection options for this role's tasks.
__kubernetes_access: "{{ __kubernetes_etcd | combine({'endpoints': __kubernetes_etcd_endpoints, 'user': ''}) }}"
__kubernetes_local_server: "https://{{ __kubernetes_self.address }}:{{ kubernetes_api_port }}"

# Secrets whose rotation is in the current phase; those among them that restart static pods; and the CAs among them.
__kubernetes_rotating: "{{ lookup('holdfast.platform.rotating', 'kubernetes', kubernetes_rotation_phase) }}"
__kubernetes_rotating_pki: "{{ __kubernetes_rotating | intersect(__kubernetes_ca_secrets + ['kubernetes/service_account']) }}"
__kubernetes_rotating_cas: "{{ __kubernetes_rotating | intersect(__kubernetes_ca_secrets) }}"
__kubernetes_ca_secrets: [kubernetes/ca, kubernetes/etcd_ca, kubernetes/front_proxy_ca]

# Membership state of each control plane node in this run, by name.
__kubernetes_member_states: "{{ dict(ansible_play_hosts | zip(ansible_play_hosts | map('extract', hostvars, ['__kubernetes_member', 'standing']))) }}"
__kubernetes_bootstrapper: "{{ __kubernetes_member_states | holdfast.platform.bootstrap_host }}"

# Upgrade: control plane nodes in this run, and batches of nodes to upgrade (one control plane node, or several workers in one zone).
__kubernetes_active_planes: "{{ kubernetes_members | map(attribute='name') | intersect(ansible_play_hosts) }}"
__kubernetes_workers: >-
  {{ kubernetes_nodes | rejectattr('name', 'in', __kubernetes_active_planes) | selectattr('name', 'in', ansible_play_hosts)
     | selectattr('name', 'in', __kubernetes_pending.nodes) | groupby('zone') | map(attribute=1)
     | map('map', attribute='name') | map('batch', kubernetes_upgrade_workers | int) | map('list') | flatten(levels=1) }}
__kubernetes_plane_batches: "{{ __kubernetes_active_planes | intersect(__kubernetes_pending.nodes) | batch(1) | list }}"

# Removal: the node's member entry if it is a control plane node, and the control plane nodes that can remove it.
__kubernetes_nodes: "{{ kubernetes_nodes | map(attribute='name') }}"
__kubernetes_leaving: "{{ kubernetes_members | selectattr('name', 'equalto', kubernetes_remove_node) | list }}"
__kubernetes_delegates: "{{ __kubernetes_active_planes | difference([kubernetes_remove_node]) }}"

# Checks that `verify` runs on a control plane node.
__kubernetes_checks:
  - argv: [kubectl, --kubeconfig, /etc/kubernetes/admin.conf, --server, "{{ __kubernetes_local_server }}", get, --raw, /readyz]
    expect: ^ok$
    failure_message: the API server on this control plane node is not ready
  - argv: [kubectl, --kubeconfig, /etc/kubernetes/admin.conf, get, node, "{{ inventory_hostname }}", --output, "jsonpath={.metadata.name}"]
    expect: "^{{ inventory_hostname }}$"
    failure_message: this node is not registered in the cluster
  - argv: [kubeadm, certs, check-expiration]
    expect: ^admin\.conf
    failure_message: the control plane certificates cannot be read

# Names and addresses that a kubelet may request a certificate for, by node.
__kubernetes_identities: >-
  {{ dict(kubernetes_nodes | map(attribute='name') | zip(kubernetes_nodes | map(attribute='name')
     | zip(kubernetes_nodes | map(attribute='fqdn'), kubernetes_nodes | map(attribute='address')) | map('list'))) }}
