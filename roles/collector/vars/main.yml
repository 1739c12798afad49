---
# The collector runs only if the site has a log backend.
__collector_enabled: "{{ __collector_uses_elasticsearch or __collector_loki }}"
__collector_uses_elasticsearch: "{{ lookup('holdfast.platform.hosts', 'logs') | length > 0 }}"
__collector_loki: "{{ lookup('holdfast.platform.hosts', 'loki') | length > 0 }}"

__collector_unit: holdfast-collector.service
__collector_timer: holdfast-collector-refresh.timer
__collector_directory: /etc/holdfast/collector
__collector_pki: /etc/holdfast/pki/collector
__collector_data_directory: /var/lib/holdfast/collector
# Traces are collected only if the site has Jaeger.
__collector_traces_enabled: "{{ lookup('holdfast.platform.hosts', 'jaeger') | length > 0 }}"
# Metrics are collected only if something scrapes them.
__collector_metrics_enabled: "{{ lookup('holdfast.platform.sources', 'collector', 'metrics') | length > 0 }}"
__collector_otlp_enabled: "{{ __collector_traces_enabled or __collector_metrics_enabled }}"
__collector_port: "{{ lookup('holdfast.platform.port', 'elasticsearch', 'http') }}"
__collector_self: "{{ lookup('holdfast.platform.hosts', 'collector') | selectattr('name', 'equalto', inventory_hostname) | first }}"

__collector_files:
  /etc/holdfast/collector/collector.json: {unit: "{{ __collector_unit }}", effect: restart, content: "{{ __collector_configuration | to_json }}"}
  # The collector reloads this file when it changes.
  /etc/holdfast/collector/login.json:
    mode: "0600"
    effect: none
    content: "{{ {'user': __collector_login.user, 'password': __collector_login.password} | to_json if __collector_uses_elasticsearch else '' }}"
    when: "{{ __collector_uses_elasticsearch }}"
  # Read for each connection. A bind mount of the single file /etc/holdfast/ca.crt would keep the old roots after a CA rotation.
  /etc/holdfast/collector/ca.crt: {effect: none, content: "{{ lookup('holdfast.platform.trusted_roots') }}"}
  /etc/systemd/system/holdfast-collector.service: {unit: "{{ __collector_unit }}", effect: restart}
  /etc/systemd/system/holdfast-collector-refresh.*: {unit: "{{ __collector_timer }}", effect: restart}
  /usr/local/lib/holdfast/collector-refresh: {mode: "0755", effect: none}
__collector_login: "{{ lookup('holdfast.platform.credentials', [{'secret': 'logs/writer', 'user': 'holdfast-logs', 'login': {}}]) | first }}"

# The log sources of this host's services.
__collector_sources: "{{ lookup('holdfast.platform.logs') }}"
__collector_log_files: "{{ __collector_sources.files | combine(__collector_sources.audit, collector_files) }}"
__collector_patterns: "{{ __collector_log_files | list + __collector_sources.containers }}"
# The directory above the first wildcard of each pattern. The unit mounts /var/log anyway.
__collector_mounts: >-
  {{ __collector_patterns | map('regex_replace', '[*?[{].*$', 'x') | map('dirname') | reject('match', '/var/log(/|$)') | unique | sort }}
# Characters that systemd would interpret in these directories.
__collector_special: '[\s:%$"''\\]'
__collector_invalid: "{{ __collector_patterns | reject('match', '/') + __collector_mounts | select('match', '/.*' ~ __collector_special) }}"

__collector_configuration:
  extensions:
    # Without fsync, a power failure could lose queued records.
    file_storage: {directory: "{{ __collector_data_directory }}", fsync: true, compaction: {on_start: true, directory: "{{ __collector_data_directory }}"}}
  receivers: >-
    {{ {'journald': __collector_journal} | combine(__collector_file_receivers, {'otlp': __collector_otlp} if __collector_otlp_enabled else {}) }}
  processors: "{{ {'memory_limiter': __collector_limit} | combine({'tail_sampling': __collector_sampling} if __collector_traces_enabled else {}) }}"
  exporters: >-
    {{ ({'elasticsearch': __collector_delivery | combine(__collector_elasticsearch)} if __collector_uses_elasticsearch else {})
    | combine({'loki': __collector_delivery | combine(__collector_to_loki)} if __collector_loki else {},
    {'prometheus': __collector_prometheus} if __collector_metrics_enabled else {}) }}
  service:
    extensions: [file_storage]
    telemetry: {metrics: {file: "{{ __collector_data_directory }}/metrics/collector.prom"}}
    pipelines: >-
      {{ {'logs': __collector_logs} | combine({'traces': __collector_traces} if __collector_traces_enabled else {},
      {'metrics': __collector_metrics} if __collector_metrics_enabled else {}) }}
__collector_logs:
  receivers: "{{ ['journald'] + __collector_file_receivers | list + (['otlp'] if __collector_otlp_enabled else []) }}"
  processors: [memory_limiter]
  exporters: ["{{ 'loki' if __collector_loki else 'elasticsearch' }}"]
__collector_delivery:
  fields: {host: "{{ inventory_hostname }}", zone: "{{ __collector_self.zone }}"}
  sending_queue: {storage: file_storage, queue_size: "{{ collector_queue | holdfast.platform.typed('collector_queue') * 1048576 }}"}
__collector_elasticsearch:
  endpoints: "{{ collector_elasticsearch_members | holdfast.platform.endpoints(__collector_port) }}"
  ca_file: "{{ __collector_directory }}/ca.crt"
  credentials_file: "{{ __collector_directory }}/login.json"
  index: holdfast-logs-
  traces_index: holdfast-traces-
__collector_to_loki:
  endpoints: "{{ collector_loki_members | holdfast.platform.endpoints(lookup('holdfast.platform.port', 'loki', 'http')) }}"
  ca_file: "{{ __collector_pki }}/ca.crt"
  certificate_file: "{{ __collector_pki }}/collector.crt"
  key_file: "{{ __collector_pki }}/collector.key"
  tenant: "{{ collector_loki_tenant }}"
__collector_traces: {receivers: [otlp], processors: [memory_limiter, tail_sampling], exporters: [elasticsearch]}
__collector_metrics: {receivers: [otlp], processors: [memory_limiter], exporters: [prometheus]}
# The endpoint from which Prometheus scrapes application metrics. The TLS files are reloaded.
__collector_prometheus:
  endpoint: "{{ __collector_self.address }}:{{ lookup('holdfast.platform.port', 'collector', 'metrics') }}"
  tls:
    cert_file: "{{ __collector_pki }}/collector.crt"
    key_file: "{{ __collector_pki }}/collector.key"
    client_ca_file: "{{ __collector_pki }}/ca.crt"
    client_ca_file_reload: true
    reload_interval: 10s      # a CA rotation waits 30 s for the new certificate to be served
__collector_limit: {check_interval: 1s, limit_mib: 100, spike_limit_mib: 20}
__collector_otlp:
  protocols:
    grpc: {endpoint: "{{ collector_listen }}:{{ lookup('holdfast.platform.port', 'collector', 'otlp_grpc') }}"}
    http: {endpoint: "{{ collector_listen }}:{{ lookup('holdfast.platform.port', 'collector', 'otlp') }}"}
# Each host samples by its own spans of a request. Probabilistic sampling uses the trace ID, so all hosts select the same traces.
__collector_sampling:
  decision_wait: 5s
  num_traces: 10000
  policies:
    - {name: failed, type: status_code, status_code: {status_codes: [ERROR]}}
    - {name: slow, type: latency, latency: {threshold_ms: "{{ collector_slow | holdfast.platform.typed('collector_slow') }}"}}
    - {name: others, type: probabilistic, probabilistic: {sampling_percentage: "{{ collector_share | float }}"}}
__collector_journal: {storage: file_storage, start_at: beginning, priority: debug, services: "{{ __collector_sources.units }}"}
__collector_file_defaults:
  storage: file_storage
  start_at: beginning
  poll_interval: 1s
  retry_on_failure: {enabled: true, max_elapsed_time: 0}
  include_file_name: false
  include_file_record_offset: true
  # Attributes that start with an underscore are not stored. The offset distinguishes identical lines from a line that is read twice.
  operators: [{type: move, from: 'attributes["log.file.record_offset"]', to: attributes._offset}]
__collector_file_receivers: >-
  {%- set found = {} -%}
  {%- for path, service in __collector_log_files.items() -%}
  {%- set own = {'include': [path], 'attributes': {'service': service} | combine({'tier': 'audit'} if path in __collector_sources.audit else {})} -%}
  {%- set _ = found.update({path | regex_replace('^/', 'file_log/'): own | combine(__collector_file_defaults)}) -%}
  {%- endfor -%}
  {%- if __collector_sources.containers -%}
  {%- set _ = found.update({'file_log/containers': __collector_file_defaults | combine(__collector_containers)}) -%}
  {%- endif -%}
  {{ found }}
# Container output in the runtime's log format. The service is the container name, with the pod and namespace as attributes.
__collector_containers:
  include: "{{ __collector_sources.containers }}"
  include_file_path: true
  operators:
    - type: regex_parser
      regex: '^(?P<time>\S+) std(?:out|err) [FP] (?P<text>.*)$'
      timestamp: {parse_from: attributes.time, layout_type: gotime, layout: '2006-01-02T15:04:05.999999999Z07:00'}
    - {type: move, from: attributes.text, to: body}
    - {type: remove, field: attributes.time}
    - type: regex_parser
      parse_from: 'attributes["log.file.path"]'
      regex: '/(?P<namespace>[^/_]+)_(?P<pod>[^/_]+)_[^/]+/(?P<service>[^/]+)/[^/]+$'
    - {type: remove, field: 'attributes["log.file.path"]'}
    - "{{ __collector_file_defaults.operators | first }}"

# The delivery check of `verify`. A host of the log backend runs the search, because other hosts must not get the password for reading logs.
__collector_timeout: "{{ collector_verify_timeout | holdfast.platform.typed('collector_verify_timeout') }}"
__collector_backend_hosts: "{{ groups['loki' if __collector_loki else 'logs'] | default([]) }}"
__collector_marked: >-
  {{ ansible_play_hosts | map('extract', hostvars) | selectattr('__collector_health.problems', 'defined')
  | rejectattr('__collector_health.problems') | map(attribute='inventory_hostname') }}
__collector_keeper: "{{ lookup('holdfast.platform.credentials', [{'secret': 'logs/keeper', 'user': 'holdfast-logs-keeper', 'login': {}}]) | first }}"
__collector_search_elasticsearch:
  members: "{{ dict(collector_elasticsearch_members | map(attribute='name') | zip(__collector_elasticsearch.endpoints)) }}"
  ca: /etc/holdfast/ca.crt
  user: "{{ __collector_keeper.user }}"
  password: "{{ __collector_keeper.password }}"
__collector_search_loki:
  store: loki
  members: "{{ dict(collector_loki_members | map(attribute='name') | zip(__collector_to_loki.endpoints)) }}"
  ca: "{{ __collector_to_loki.ca_file }}"
  certificate: "{{ __collector_to_loki.certificate_file }}"
  key: "{{ __collector_to_loki.key_file }}"
  tenant: "{{ collector_loki_tenant }}"
