---
__jaeger_unit: holdfast-jaeger.service
__jaeger_directory: /etc/holdfast/jaeger
__jaeger_pki: /etc/holdfast/pki/jaeger
__jaeger_self: "{{ lookup('holdfast.platform.hosts', 'jaeger') | selectattr('name', 'equalto', inventory_hostname) | first }}"
__jaeger_url: "https://{{ __jaeger_self.address }}:{{ jaeger_port }}"
__jaeger_ready:
  url: "{{ __jaeger_url }}/"
  ca: "{{ __jaeger_pki }}/ca.crt"
  certificate: "{{ __jaeger_pki }}/jaeger.crt"
  key: "{{ __jaeger_pki }}/jaeger.key"
__jaeger_guard: "{{ lookup('holdfast.platform.guard', 'jaeger', lock=false) }}"

__jaeger_login: "{{ lookup('holdfast.platform.credentials', [{'secret': 'logs/jaeger', 'user': 'holdfast-logs-jaeger', 'login': {}}]) | first }}"
__jaeger_files:
  /etc/holdfast/jaeger/jaeger.json: {content: "{{ __jaeger_configuration | to_json }}"}
  /etc/holdfast/jaeger/password: {mode: "0640", group: jaeger, content: "{{ __jaeger_login.password }}"}
  /etc/systemd/system/holdfast-jaeger.service: {}

__jaeger_configuration:
  extensions:
    jaeger_storage: {backends: {site: {elasticsearch: "{{ __jaeger_elasticsearch | combine(jaeger_elasticsearch_settings, recursive=true) }}"}}}
    jaeger_query:
      storage: {traces: site}
      enable_tracing: false      # do not trace Jaeger's own queries
      grpc: {endpoint: "127.0.0.1:{{ lookup('holdfast.platform.port', 'jaeger', 'grpc') }}"}
      http:
        endpoint: "{{ __jaeger_url | urlsplit('netloc') }}"
        tls: &tls
          cert_file: "{{ __jaeger_pki }}/jaeger.crt"
          key_file: "{{ __jaeger_pki }}/jaeger.key"
          client_ca_file: "{{ __jaeger_pki }}/ca.crt"
  receivers:
    otlp: {protocols: {http: {endpoint: "{{ __jaeger_self.address }}:{{ lookup('holdfast.platform.port', 'jaeger', 'otlp') }}", tls: *tls}}}
  exporters:
    # This queue is in memory. Once it is full, Jaeger refuses spans, and they stay in the collectors' disk queues.
    jaeger_storage_exporter: {trace_storage: site, queue: {enabled: true, sizer: requests, queue_size: 20, num_consumers: 2}}
  service:
    extensions: [jaeger_storage, jaeger_query]
    pipelines: {traces: {receivers: [otlp], exporters: [jaeger_storage_exporter]}}
    telemetry: {metrics: {level: none}}
__jaeger_elasticsearch:
  server_urls: "{{ jaeger_elasticsearch_members | holdfast.platform.endpoints(lookup('holdfast.platform.port', 'elasticsearch', 'http')) }}"
  version: 8
  auth: {basic: {username: "{{ __jaeger_login.user }}", password_file: "{{ __jaeger_directory }}/password"}}
  tls: {ca_file: /etc/holdfast/ca.crt}
  create_mappings: false
  max_span_age: 720h
  indices:
    index_prefix: holdfast-traces
    spans: &days {date_layout: "2006.01.02", rollover_frequency: day}
    services: *days
    dependencies: *days
    sampling: *days
