---
groups:
  - name: holdfast/loki/slow
    interval: 1m
    rules:
      - alert: LokiFlushFailing
        expr: sum by (host, zone) (increase(loki_ingester_chunks_flush_failures_total[10m])) > 0
        for: 15m
        labels: {severity: critical, service: loki}
        annotations:
          summary: "Loki on {{ $labels.host }} cannot write logs to its storage"
          runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#lokiflushfailing

      - alert: LokiDiscardsLogs
        expr: sum by (reason) (increase(loki_discarded_samples_total[10m])) > 0
        for: 15m
        labels: {severity: warning, service: loki}
        annotations:
          summary: "Loki is discarding log records: {{ $labels.reason }}"
          runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#lokidiscardslogs

      - alert: LokiRingUnhealthy
        expr: max(loki_ring_members{name="ingester", state="Unhealthy"}) > 0
        for: 15m
        labels: {severity: warning, service: loki}
        annotations:
          summary: "{{ $value }} ingesters in Loki's ring are unhealthy"
          runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#lokiringunhealthy

      - alert: MetricsMissing
        expr: up{job="loki"} == 1 unless on (host) (loki_ingester_chunks_flush_failures_total and on (host) loki_ring_members)
        for: 10m
        labels: {severity: warning, service: loki}
        annotations:
          summary: "{{ $labels.job }} on {{ $labels.host }} responds, but flush or ring metrics are missing"
          runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#metricsmissing
