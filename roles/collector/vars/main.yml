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
# Traces are collected only if they have somewhere to go.
__collector_jaeger: "{{ lookup('holdfast.platform.hosts', 'jaeger') | holdfast.platform.endpoints(lookup('holdfast.platform.port', 'jaeger', 'otlp')) }}"
__collector_traces_enabled: "{{ __collector_jaeger | length + collector_trace_endpoints | length > 0 }}"
# Metrics are collected only if something scrapes them.
__collector_metrics_enabled: "{{ lookup('holdfast.platform.sources', 'collector', 'metrics') | length > 0 }}"
__collector_otlp_enabled: "{{ __collector_traces_enabled or __collector_metrics_enabled }}"
__collector_elasticsearch_urls: >-
  {{ collector_elasticsearch_members | holdfast.platform.endpoints(lookup('holdfast.platform.port', 'elasticsearch', 'http')) }}
__collector_loki_urls: "{{ collector_loki_members | holdfast.platform.endpoints(lookup('holdfast.platform.port', 'loki', 'http')) }}"
__collector_self: "{{ lookup('holdfast.platform.hosts', 'collector') | selectattr('name', 'equalto', inventory_hostname) | first }}"

# Without the feature gate, a file's offset is saved while its lines are only in memory.
__collector_arguments:
  - --config={{ __collector_directory }}/collector.yml
  - --config={{ __collector_directory }}/processors.yml
  - --config={{ __collector_directory }}/secrets.yml
  - --feature-gates=stanza.synchronousLogEmitter
__collector_files:
  /etc/holdfast/collector/secrets.yml: {mode: "0600"}
  /etc/holdfast/collector/ca.crt: {content: "{{ lookup('holdfast.platform.trusted_roots') }}"}
  /etc/systemd/system/holdfast-collector-refresh.*: {unit: "{{ __collector_timer }}"}
  /usr/local/lib/holdfast/*: {mode: "0755", effect: none}
__collector_login: "{{ lookup('holdfast.platform.credentials', [{'secret': 'logs/writer', 'user': 'holdfast-logs', 'login': {}}]) | first }}"

# The log sources of this host's services.
__collector_sources: "{{ lookup('holdfast.platform.catalog', 'logs') }}"
__collector_log_files: "{{ __collector_sources.files | combine(__collector_sources.audit, collector_files) }}"
__collector_patterns: "{{ __collector_log_files | list + __collector_sources.containers }}"
# The directory above the first wildcard of each pattern. The unit mounts /var/log anyway.
__collector_mounts: >-
  {{ __collector_patterns | map('regex_replace', '[*?[{].*$', 'x') | map('dirname') | reject('match', '/var/log(/|$)') | unique | sort }}
# Characters that systemd would interpret in these directories.
__collector_special: '[\s:%$"''\\]'
__collector_invalid: "{{ __collector_patterns | reject('match', '/') + __collector_mounts | select('match', '/.*' ~ __collector_special) }}"

# The most journal entries that wait in memory to be queued together.
__collector_journal_batch: 200
# The fields that Loki indexes.
__collector_labels: [host, zone, service, level, tier]
__collector_level_pattern: '\b(?P<upper>PANIC|FATAL|CRITICAL|ERROR|WARNING|WARN|DEBUG|TRACE)\b|(?:\blevel["=: ]{1,3}|\[)(?P<lower>{{ __collector_words }})\b'
__collector_words: trace|debug|info|notice|warn|warning|error|err|fatal|panic|critical|crit|alert|emerg

# The delivery check of `verify`. A host of the log backend runs the search, because other hosts must not get the password for reading logs.
__collector_timeout: "{{ collector_verify_timeout | holdfast.platform.typed('collector_verify_timeout') }}"
__collector_backend_hosts: "{{ groups['loki' if __collector_loki else 'logs'] | default([]) }}"
__collector_marked: >-
  {{ ansible_play_hosts | map('extract', hostvars) | selectattr('__collector_health.problems', 'defined')
  | rejectattr('__collector_health.problems') | map(attribute='inventory_hostname') }}
__collector_keeper: "{{ lookup('holdfast.platform.credentials', [{'secret': 'logs/keeper', 'user': 'holdfast-logs-keeper', 'login': {}}]) | first }}"
__collector_search_elasticsearch:
  members: "{{ dict(collector_elasticsearch_members | map(attribute='name') | zip(__collector_elasticsearch_urls)) }}"
  ca: /etc/holdfast/ca.crt
  user: "{{ __collector_keeper.user }}"
  password: "{{ __collector_keeper.password }}"
__collector_search_loki:
  store: loki
  members: "{{ dict(collector_loki_members | map(attribute='name') | zip(__collector_loki_urls)) }}"
  ca: "{{ __collector_pki }}/ca.crt"
  certificate: "{{ __collector_pki }}/collector.crt"
  key: "{{ __collector_pki }}/collector.key"
  tenant: "{{ collector_loki_tenant }}"
