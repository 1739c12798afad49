---
groups:
  - name: kong
    rules:
      - alert: KongNoHealthyTargets
        expr: sum by (host, upstream) (kong_upstream_target_health{state="healthy", subsystem="http"}) == 0
        for: 1m
        labels: {severity: critical, service: kong}
        annotations:
          summary: Kong on {{ $labels.host }} has no healthy target for upstream {{ $labels.upstream }}
          runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#kongnohealthytargets
      - alert: KongErrorRateHigh
        # Kong's `service` label becomes `upstream`, because an alert's `service` label identifies the Holdfast service.
        expr: >-
          sum by (upstream) (label_replace(rate(kong_http_requests_total{code=~"5.."}[5m]), "upstream", "$1", "service", "(.*)"))
          / sum by (upstream) (label_replace(rate(kong_http_requests_total[5m]), "upstream", "$1", "service", "(.*)")) > 0.05
        for: 10m
        labels: {severity: warning, service: kong}
        annotations:
          summary: More than 5% of requests to {{ $labels.upstream }} are failing
          runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#kongerrorratehigh

      - alert: KongDatabaseUnreachable
        expr: max by (host, zone) (kong_datastore_reachable) == 0
        for: 2m
        labels: {severity: critical, service: kong}
        annotations:
          summary: "Kong on {{ $labels.host }} cannot reach its database"
          runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#kongdatabaseunreachable

  - name: holdfast/kong/slow
    interval: 1m
    rules:
      - alert: MetricsMissing
        expr: up{job="kong"} == 1 unless on (host) kong_nginx_connections_total
        for: 10m
        labels: {severity: warning, service: kong}
        annotations:
          summary: "{{ $labels.job }} on {{ $labels.host }} responds, but Kong's own metrics are missing"
          runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#metricsmissing
