---
__loki_unit: loki.service
__loki_pki: /etc/holdfast/pki/loki
__loki_self: "{{ loki_members | selectattr('name', 'equalto', inventory_hostname) | first }}"
__loki_ready:
  url: "{{ [__loki_self] | holdfast.platform.endpoints(loki_port) | first }}/ready"
  ca: "{{ __loki_pki }}/ca.crt"
  certificate: "{{ __loki_pki }}/loki.crt"
  key: "{{ __loki_pki }}/loki.key"
__loki_guard: "{{ lookup('holdfast.platform.guard', 'loki', lock=false) }}"
__loki_access:
  members: "{{ dict(loki_members | map(attribute='name') | zip(loki_members | holdfast.platform.endpoints(loki_port))) }}"
  ca: "{{ __loki_pki }}/ca.crt"
  certificate: "{{ __loki_pki }}/loki.crt"
  key: "{{ __loki_pki }}/loki.key"
__loki_keep: "{{ loki_keep | holdfast.platform.typed('loki_keep') }}"

__loki_oldest: "3.4"      # the configuration enables time sharding, which is new in 3.4
# Debian's own package with this name is a genetics tool, in version 2. The pin and the pattern exclude it.
__loki_pin: "{{ loki_version | default('3', true) | string }}"
__loki_repository: {package: loki=3.*, source: "{{ loki_repository | default({}, true) }}", variable: loki_repository}

__loki_files:
  /etc/loki/config.yml: {group: loki, mode: "0640", content: "{{ __loki_configuration | combine(loki_settings, recursive=true) | to_nice_yaml(indent=2) }}"}
  /etc/systemd/system/loki.service.d/*: {effect: none}      # takes effect at the next start
__loki_directories: "{{ dict(loki_storage.filesystem | default({}) | dict2items | map(attribute='value') | product([{'owner': 'loki', 'group': 'loki'}])) }}"

# Members use mutual TLS for all protocols.
__loki_server_tls:
  cert_file: "{{ __loki_pki }}/loki.crt"
  key_file: "{{ __loki_pki }}/loki.key"
  client_ca_file: "{{ __loki_pki }}/ca.crt"
  client_auth_type: RequireAndVerifyClientCert
__loki_client_tls:
  tls_enabled: true
  tls_cert_path: "{{ __loki_pki }}/loki.crt"
  tls_key_path: "{{ __loki_pki }}/loki.key"
  tls_ca_path: "{{ __loki_pki }}/ca.crt"

__loki_storage: "{{ {'s3': __loki_object_store} if 'object_store' in loki_storage else loki_storage }}"
__loki_store: "{{ __loki_storage | first }}"
__loki_s3_key: "{{ lookup('holdfast.platform.credentials', [{'secret': 'object_store/loki'}]) | first }}"
__loki_object_store:
  endpoint: "s3.{{ site_domain | default('internal') }}:{{ lookup('holdfast.platform.port', 'object_store', 's3') }}"
  region: us-east-1
  s3forcepathstyle: true
  bucketnames: "{{ loki_storage.object_store }}"
  access_key_id: "{{ __loki_s3_key.user }}"
  secret_access_key: "{{ __loki_s3_key.password }}"
  http_config: {ca_file: "{{ __loki_pki }}/ca.crt"}
__loki_configuration:
  auth_enabled: false
  server:
    http_listen_address: "{{ __loki_self.address }}"
    http_listen_port: "{{ loki_port | int }}"
    grpc_listen_address: "{{ __loki_self.address }}"
    grpc_listen_port: "{{ __loki_grpc | int }}"
    grpc_server_max_recv_msg_size: 268435456      # as in the collector: a larger batch would be retried forever
    http_tls_config: "{{ __loki_server_tls }}"
    grpc_tls_config: "{{ __loki_server_tls }}"
    graceful_shutdown_timeout: 5s       # the other members never close their connections
    log_level: warn
  common:
    path_prefix: /var/lib/loki
    instance_addr: "{{ __loki_self.address }}"
    replication_factor: "{{ [3, loki_members | length] | min }}"
    storage: "{{ __loki_storage }}"
    ring:
      kvstore: {store: memberlist}
      instance_id: "{{ __loki_self.name }}"
      instance_availability_zone: "{{ __loki_self.zone }}"
      zone_awareness_enabled: "{{ __loki_zones | length > 2 }}"
  memberlist: "{{ __loki_gossip | combine(__loki_client_tls) }}"
  ingester:
    lifecycler:
      min_ready_duration: 3s      # the next member is updated once this one is ready
      readiness_check_ring_health: false      # otherwise no member becomes ready while the ring lists a dead one
  ingester_client: {grpc_client_config: "{{ __loki_client_tls }}"}
  frontend: {grpc_client_config: "{{ __loki_client_tls }}"}
  frontend_worker: {grpc_client_config: "{{ __loki_client_tls }}"}
  query_scheduler: {grpc_client_config: "{{ __loki_client_tls }}"}
  compactor_grpc_client: "{{ __loki_client_tls }}"
  schema_config:
    configs: [{from: "2024-04-01", store: tsdb, object_store: "{{ __loki_store }}", schema: v13, index: {prefix: index_, period: 24h}}]
  # Only one member at a time runs the compactor for the cluster.
  compactor: {working_directory: /var/lib/loki/compactor, retention_enabled: true, delete_request_store: "{{ __loki_store }}"}
  limits_config:
    deletion_mode: disabled      # every host has a client certificate, and could delete all logs through the API
    otlp_config: {resource_attributes: {attributes_config: [{action: index_label, attributes: [host, zone, service, level, tier]}]}}
    retention_period: "{{ __loki_keep.long * 24 }}h"
    retention_stream:
      - {selector: '{tier="short"}', priority: 1, period: "{{ __loki_keep.short * 24 }}h"}
      - {selector: '{tier="audit"}', priority: 1, period: "{{ __loki_keep.audit * 24 }}h"}
    # Logs that were queued on hosts arrive late and in bursts.
    reject_old_samples: false
    shard_streams: {time_sharding_enabled: true}      # otherwise a record that is an hour behind its stream is refused
    max_structured_metadata_size: 2MB
    ingestion_rate_mb: 64
    ingestion_burst_size_mb: 128
    per_stream_rate_limit: 32MB
    per_stream_rate_limit_burst: 64MB
    max_line_size_truncate: true
    discover_log_levels: false
    discover_service_name: []
    # Allow a single query to cover a year of audit logs.
    max_query_length: 0s
    split_queries_by_interval: 24h
  analytics: {reporting_enabled: false}
__loki_grpc: "{{ lookup('holdfast.platform.port', 'loki', 'grpc') }}"
__loki_gossip_port: "{{ lookup('holdfast.platform.port', 'loki', 'gossip') }}"
__loki_zones: "{{ loki_members | map(attribute='zone') | unique }}"
__loki_gossip:
  node_name: "{{ __loki_self.name }}"
  randomize_node_name: false      # otherwise, peers keep looking for a restarted member under its previous name
  bind_addr: ["{{ __loki_self.address }}"]
  bind_port: "{{ __loki_gossip_port | int }}"
  join_members: "{{ loki_members | holdfast.platform.endpoints(__loki_gossip_port) | map('regex_replace', '^https://', '') }}"
