---
# Package names, unit names and paths.
__consul_packages: [restic, openssh-client]
__consul_unit: consul.service
__consul_backup_timer: holdfast-backup-consul.timer
__consul_backups: "{{ consul_backup_repositories | length > 0 }}"
__consul_units: "{{ [__consul_unit] + ([__consul_backup_timer] if __consul_backups else []) }}"

__consul_data: /var/lib/consul
# systemd also applies this file to commands that run as root, so the service must not be able to write to it.
__consul_first_start: /var/lib/holdfast/consul/first-start.env
__consul_pki: /etc/holdfast/pki/consul
__consul_backup: /etc/holdfast/backup/consul
__consul_scripts: /usr/local/lib/holdfast/consul
__consul_sources: "{{ role_path }}/../../plugins/module_utils"
__consul_interpreter: "#!/usr/bin/python3\n"

__consul_files: "{{ __consul_own_files | combine(__consul_backup_declared | holdfast.platform.backup_files) }}"
__consul_own_files:
  /etc/consul.d/holdfast.json: {mode: "0640", group: consul, unit: "{{ __consul_unit }}", effect: restart}
  /etc/consul.d/tokens.json: {mode: "0640", group: consul, unit: "{{ __consul_unit }}", effect: reload}
  /etc/consul.d/services.json: {mode: "0640", group: consul, unit: "{{ __consul_unit }}", effect: reload}
  # Used only at the first start. After that, the servers store the keyring themselves, and consul_state updates it.
  /etc/consul.d/gossip.json: {mode: "0640", group: consul, effect: none}
  # Takes effect at the next start; a change does not justify a restart.
  /etc/systemd/system/consul.service: {effect: none}
  /usr/local/lib/holdfast/consul/snapshot:
    {mode: "0755", effect: none, content: "{{ __consul_interpreter ~ lookup('ansible.builtin.file', __consul_sources ~ '/_consul/snapshot.py') }}\n"}

# This host, and the connection to the cluster.
__consul_self: "{{ consul_members | selectattr('name', 'equalto', inventory_hostname) | first }}"
__consul_names: "{{ consul_members | map(attribute='name') }}"
__consul_urls: "{{ dict(consul_members | map(attribute='name') | zip(consul_members | holdfast.platform.endpoints(consul_https_port))) }}"
__consul_access:
  members: "{{ __consul_urls }}"
  ca: "{{ __consul_pki }}/ca.crt"
  tokens: "{{ [consul_management_tokens] | flatten }}"

# Servers authenticate each other as servers of this site by this name. Consul prescribes its format.
__consul_certificates:
  consul:
    owner: consul
    group: consul
    usage: [server, client]
    names: [consul, "server.{{ consul_datacenter }}.consul"]

# The agent configuration: defaults, then the site's settings, then the reserved settings.
__consul_configuration: >-
  {{ __consul_default_settings | combine(consul_settings | holdfast.platform.unreserved('consul_settings', __consul_reserved_settings), recursive=true)
     | combine(__consul_reserved_settings) }}
__consul_default_settings:
  log_level: WARN
  disable_update_check: true
  performance: {raft_multiplier: "{{ consul_raft_multiplier | holdfast.platform.typed('consul_raft_multiplier') }}"}
  # Omit the host name from metric names. Metrics that are not updated within the retention time expire.
  telemetry: {disable_hostname: true, prometheus_retention_time: 1h}
__consul_reserved_settings:
  server: true
  datacenter: "{{ consul_datacenter }}"
  node_name: "{{ inventory_hostname }}"
  data_dir: "{{ __consul_data }}"
  bind_addr: "{{ __consul_self.address }}"
  client_addr: "{{ __consul_self.address }} 127.0.0.1"
  retry_join: "{{ consul_members | rejectattr('name', 'equalto', inventory_hostname) | holdfast.platform.endpoints(consul_gossip_port)
    | map('regex_replace', '^https://', '') }}"
  # A stopped server is expected to return, so it remains a voter.
  leave_on_terminate: false
  skip_leave_on_interrupt: true
  ports:
    https: "{{ consul_https_port | int }}"
    server: "{{ consul_server_port | int }}"
    serf_lan: "{{ consul_gossip_port | int }}"
    serf_wan: -1
    http: -1
    dns: "{{ consul_dns_port | int }}"
    grpc: -1
    grpc_tls: "{{ consul_peering_port | int }}"
  connect: {enabled: true}
  acl: {enabled: true, default_policy: deny, down_policy: extend-cache}
  enable_agent_tls_for_checks: true
  tls:
    defaults:
      ca_file: "{{ __consul_pki }}/ca.crt"
      cert_file: "{{ __consul_pki }}/consul.crt"
      key_file: "{{ __consul_pki }}/consul.key"
      verify_outgoing: true
      tls_min_version: TLSv1_2
    internal_rpc: {verify_incoming: true, verify_server_hostname: true}

# The site's declared state, plus the policies and tokens that the servers themselves need.
__consul_state: >-
  {{ __consul_access | combine({
       'owner': consul_datacenter,
       'author': lookup('holdfast.platform.controller'),
       'policies': lookup('holdfast.platform.provided', 'consul_policies', consul_policies) | combine(__consul_own_policies),
       'roles': consul_roles,
       'acl_tokens': lookup('holdfast.platform.accounts', 'consul', __consul_site_tokens | combine(__consul_own_tokens)),
       'config_entries': consul_config_entries,
       'intentions': consul_intentions,
       'queries': consul_queries,
       'peers': consul_peers,
       'kv': consul_kv,
       'kv_exports': query('holdfast.platform.documents', consul_kv_files | holdfast.platform.listed, variable='consul_kv_files'),
       'gossip': [consul_gossip_keys] | flatten,
       'former_gossip': query('holdfast.platform.secret', 'consul/gossip', version='others') | difference([consul_gossip_keys] | flatten)}) }}
# The site's tokens, and those that applications ask for.
__consul_site_tokens: "{{ lookup('holdfast.platform.provided', 'consul_tokens', consul_tokens) }}"
__consul_own_policies:
  holdfast-agent:
    description: Servers register themselves
    rules: |
      node_prefix "" { policy = "write" }
      service_prefix "" { policy = "read" }
  holdfast-host:
    description: Agents register the services that the inventory declares
    rules: |
      node_prefix "" { policy = "read" }
      service_prefix "" { policy = "write" }
  holdfast-reader:
    description: Anonymous requests and DNS queries
    rules: |
      node_prefix "" { policy = "read" }
      service_prefix "" { policy = "read" }
  holdfast-metrics:
    description: Prometheus scrapes metrics
    rules: |
      agent_prefix "" { policy = "read" }
  # A snapshot contains all tokens, so Consul requires the same permission as for reading them.
  holdfast-snapshot:
    description: Snapshot backups
    rules: |
      acl = "write"
__consul_own_tokens:
  holdfast-management: {secret: consul/management, policies: [global-management]}
  holdfast-agent: {secret: consul/agent, policies: [holdfast-agent]}
  holdfast-host: {secret: consul/host, policies: [holdfast-host]}
  holdfast-reader: {secret: consul/reader, policies: [holdfast-reader]}
  holdfast-snapshot: {secret: consul/snapshot, policies: [holdfast-snapshot]}
  holdfast-metrics: {secret: consul/metrics, policies: [holdfast-metrics]}

# The secrets whose rotation is in the current phase, and the servers' own credentials.
__consul_rotating: "{{ lookup('holdfast.platform.rotating', 'consul', consul_rotation_phase) }}"
__consul_own_credentials:
  - {secret: consul/management, user: holdfast-management}
  - {secret: consul/agent, user: holdfast-agent}
  - {secret: consul/host, user: holdfast-host}
  - {secret: consul/reader, user: holdfast-reader}
  - {secret: consul/snapshot, user: holdfast-snapshot}
  - {secret: consul/metrics, user: holdfast-metrics}

# The guard queries the servers to decide which one may stop, and keeps the cluster's lock in etcd.
__consul_certificate:
  ca: "{{ __consul_pki }}/ca.crt"
  certificate: "{{ __consul_pki }}/consul.crt"
  key: "{{ __consul_pki }}/consul.key"
__consul_guard:
  kind: consul
  name: "{{ inventory_hostname }}"
  controller: "{{ lookup('holdfast.platform.controller') }}"
  members: "{{ __consul_urls }}"
  access: "{{ __consul_certificate | combine({'password': [consul_management_tokens] | flatten | first}) }}"
  lock: >-
    {{ __consul_certificate | combine({'endpoints': consul_etcd_endpoints | holdfast.platform.listed, 'user': consul_etcd_user,
       'password': consul_etcd_password, 'prefix': consul_etcd_prefix ~ 'guard/' ~ consul_datacenter ~ '/'}) }}

# The target version of an upgrade, and the servers that run another version.
__consul_version: "{{ lookup('holdfast.platform.artifact', 'consul') }}"
__consul_outdated: "{{ __consul_health.versions | dict2items | rejectattr('value', 'equalto', __consul_version) | map(attribute='key') }}"

# The backup job definition.
__consul_backup_declared:
  service: consul
  title: Consul
  cluster: "{{ consul_datacenter }}-{{ consul_group }}"
  after: "{{ __consul_unit }}"
  produce: ["{{ __consul_scripts }}/snapshot"]
  environment:
    CONSUL_HTTP_ADDR: "https://127.0.0.1:{{ consul_https_port }}"
    CONSUL_CACERT: "{{ __consul_pki }}/ca.crt"
    CONSUL_HTTP_TOKEN: "{{ consul_snapshot_token }}"
    CONSUL_SERVER: "{{ [__consul_self] | holdfast.platform.endpoints(consul_server_port) | first | regex_replace('^https://', '') }}"
  repositories: "{{ consul_backup_repositories }}"
  passphrase: "{{ consul_backup_passphrase }}"
  ssh_key: "{{ consul_backup_ssh_key }}"
  calendar: "{{ consul_backup_calendar }}"
  keep: "{{ consul_backup_keep | holdfast.platform.typed('consul_backup_keep') }}"

# Whether this phase changes files: certificates and trusted CAs (for a CA rotation or a due renewal), or the backup store keys.
__consul_rotation_changes_files: >-
  {{ (consul_rotation_phase in ['added', 'switched', 'retired']
       and (lookup('holdfast.platform.rotating', 'pki', consul_rotation_phase)
            + lookup('holdfast.platform.backup_rotation', consul_rotation_phase, 'consul').secrets) | length > 0)
  or (consul_rotation_phase == 'added' and consul_rotation_due | bool) }}
