---
groups:
  - name: collector
    rules:
      - alert: LogExportBacklog
        expr: >-
          max by (host, zone, data_type) (otelcol_exporter_queue_size)
          / max by (host, zone, data_type) (otelcol_exporter_queue_capacity) > 0.25
        for: 10m
        labels: {severity: warning, service: collector}
        annotations:
          summary: "The disk queue for {{ $labels.data_type }} on {{ $labels.host }} is {{ $value | humanizePercentage }} full"
          runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#logexportbacklog
      # Upstream creates these counters at the first failure. A conflict (409) is a record that was sent twice.
      - record: holdfast:collector_rejected:total
        expr: >-
          sum by (host, zone) (
            otelcol_exporter_send_failed_log_records
            or label_replace(otelcol_exporter_send_failed_spans, "kind", "sent spans", "", "")
            or label_replace(otelcol_exporter_enqueue_failed_spans, "kind", "queued spans", "", "")
            or label_replace(otelcol_exporter_enqueue_failed_log_records, "kind", "queued logs", "", "")
            or otelcol_elasticsearch_docs_processed{error_type!="", http_response_status_code!="409"}
            or 0 * (up{job="collector"} == 1)
          )
      - alert: LogRecordsRejected
        expr: increase(holdfast:collector_rejected:total[1h]) > 0
        labels: {severity: warning, service: collector}
        annotations:
          summary: "{{ $value | humanize }} log records or spans from {{ $labels.host }} were permanently rejected in the last hour"
          runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#logrecordsrejected

  - name: holdfast/collector/slow
    interval: 1m
    rules:
      # Fires at any queue size, even if the collector has never delivered anything.
      - alert: LogDeliveryStalled
        expr: >-
          max by (host, zone) (otelcol_exporter_queue_size{data_type="logs"}) > 0
          unless on (host) increase(otelcol_exporter_sent_log_records[5m]) > 0
        for: 5m
        labels: {severity: warning, service: collector}
        annotations:
          summary: "Logs are queued on {{ $labels.host }}, and none are delivered"
          runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#logdeliverystalled

      # An hourly timer in the node_exporter role writes to the journal on every host.
      - alert: HostSendsNoLogs
        expr: >-
          max by (host, zone) (up{job="collector"} == 1 and up{job="collector"} offset 3h == 1)
          unless on (host) (increase(otelcol_exporter_sent_log_records[3h]) > 0 or otelcol_exporter_queue_size{data_type="logs"} > 0)
        labels: {severity: warning, service: collector}
        annotations:
          summary: "{{ $labels.host }} has sent no logs for 3 hours"
          runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#hostsendsnologs

      - alert: MetricsMissing
        expr: up{job="collector"} == 1 unless on (host) otelcol_exporter_queue_size
        for: 10m
        labels: {severity: warning, service: collector}
        annotations:
          summary: "{{ $labels.job }} on {{ $labels.host }} responds, but current queue metrics are missing"
          runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#metricsmissing
