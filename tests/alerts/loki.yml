---
rule_files: [../../roles/loki/meta/alerts.yml]
evaluation_interval: 1m
tests:
  # The storage fails on a1, and b1 stops reporting its ring.
  - interval: 1m
    input_series:
      - {series: 'up{job="loki", host="a1"}', values: 1x25}
      - {series: 'up{job="loki", host="b1"}', values: 1x25}
      - {series: 'loki_ingester_chunks_flush_failures_total{host="a1"}', values: 0x4 1+1x20}
      - {series: 'loki_ingester_chunks_flush_failures_total{host="b1"}', values: 3x25}
      - {series: 'loki_discarded_samples_total{host="a1", reason="rate_limited"}', values: 0x4 1+1x20}
      - {series: 'loki_ring_members{host="a1", name="ingester", state="Unhealthy"}', values: 0x4 1x20}
      - {series: 'loki_ring_members{host="b1", name="ingester", state="ACTIVE"}', values: 2x4 stale}
    alert_rule_test:
      - {eval_time: 19m, alertname: LokiFlushFailing, exp_alerts: []}
      - eval_time: 20m
        alertname: LokiFlushFailing
        exp_alerts:
          - exp_labels: {severity: critical, service: loki, host: a1}
            exp_annotations:
              summary: "Loki on a1 cannot write logs to its storage"
              runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#lokiflushfailing
      - {eval_time: 19m, alertname: LokiDiscardsLogs, exp_alerts: []}
      - eval_time: 20m
        alertname: LokiDiscardsLogs
        exp_alerts:
          - exp_labels: {severity: warning, service: loki, reason: rate_limited}
            exp_annotations:
              summary: "Loki is discarding log records: rate_limited"
              runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#lokidiscardslogs
      - {eval_time: 19m, alertname: LokiRingUnhealthy, exp_alerts: []}
      - eval_time: 20m
        alertname: LokiRingUnhealthy
        exp_alerts:
          - exp_labels: {severity: warning, service: loki}
            exp_annotations:
              summary: "1 ingesters in Loki's ring are unhealthy"
              runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#lokiringunhealthy
      - {eval_time: 14m, alertname: MetricsMissing, exp_alerts: []}
      - eval_time: 15m
        alertname: MetricsMissing
        exp_alerts:
          - exp_labels: {severity: warning, service: loki, job: loki, host: b1}
            exp_annotations:
              summary: "loki on b1 responds, but flush or ring metrics are missing"
              runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#metricsmissing
