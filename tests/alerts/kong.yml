---
rule_files: [../../roles/kong/meta/alerts.yml]
evaluation_interval: 1m
tests:
  - interval: 1m
    input_series:
      - {series: 'kong_upstream_target_health{host="edge-a1", upstream="shop", target="1", state="healthy", subsystem="http"}', values: 1 0x5}
      - {series: 'kong_upstream_target_health{host="edge-a1", upstream="shop", target="2", state="healthy", subsystem="http"}', values: 1 0x5}
      - {series: 'kong_upstream_target_health{host="edge-a1", upstream="office", target="1", state="healthy", subsystem="http"}', values: 1 0x5}
      - {series: 'kong_upstream_target_health{host="edge-a1", upstream="office", target="2", state="healthy", subsystem="http"}', values: 1x6}
    alert_rule_test:
      - {eval_time: 1m, alertname: KongNoHealthyTargets, exp_alerts: []}
      - eval_time: 3m
        alertname: KongNoHealthyTargets
        exp_alerts:
          - exp_labels: {severity: critical, service: kong, host: edge-a1, upstream: shop}
            exp_annotations:
              summary: Kong on edge-a1 has no healthy target for upstream shop
              runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#kongnohealthytargets
  - interval: 1m
    input_series:
      - {series: 'kong_http_requests_total{service="shop", code="200"}', values: 0+90x30}
      - {series: 'kong_http_requests_total{service="shop", code="503"}', values: 0+10x30}
      - {series: 'kong_http_requests_total{service="office", code="200"}', values: 0+99x30}
      - {series: 'kong_http_requests_total{service="office", code="503"}', values: 0+1x30}
    alert_rule_test:
      - {eval_time: 5m, alertname: KongErrorRateHigh, exp_alerts: []}
      - eval_time: 20m
        alertname: KongErrorRateHigh
        exp_alerts:
          - exp_labels: {severity: warning, service: kong, upstream: shop}
            exp_annotations:
              summary: More than 5% of requests to shop are failing
              runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#kongerrorratehigh

  # a1 loses its database, and later the metrics of its plugin.
  - interval: 1m
    input_series:
      - {series: 'up{job="kong", host="a1"}', values: 1x20}
      - {series: 'kong_datastore_reachable{host="a1"}', values: 1x4 0x5}
      - {series: 'kong_nginx_connections_total{host="a1"}', values: 1x9 stale}
    alert_rule_test:
      - {eval_time: 6m, alertname: KongDatabaseUnreachable, exp_alerts: []}
      - eval_time: 7m
        alertname: KongDatabaseUnreachable
        exp_alerts:
          - exp_labels: {severity: critical, service: kong, host: a1}
            exp_annotations:
              summary: "Kong on a1 cannot reach its database"
              runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#kongdatabaseunreachable
      - {eval_time: 19m, alertname: MetricsMissing, exp_alerts: []}
      - eval_time: 20m
        alertname: MetricsMissing
        exp_alerts:
          - exp_labels: {severity: warning, service: kong, job: kong, host: a1}
            exp_annotations:
              summary: "kong on a1 responds, but Kong's own metrics are missing"
              runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#metricsmissing
