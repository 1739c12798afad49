---
- name: Query Jaeger for the list of services
  holdfast.platform.host_health:
    units: ["{{ __jaeger_unit }}"]
    urls: ["{{ __jaeger_ready | combine({'url': __jaeger_url ~ '/api/services', 'failure_message': 'Jaeger cannot reach Elasticsearch'}) }}"]
