---
- name: Query Jaeger for the list of services
  holdfast.platform.host_health:
    units: ["{{ __jaeger_unit }}"]
    urls: ["{{ __jaeger_ready | combine({'url': __jaeger_url ~ '/api/services', 'says': 'Jaeger cannot reach Elasticsearch'}) }}"]
