---
groups:
  - name: collector
    rules:
      - alert: LinesWait
        expr: >-
          max by (host, zone, data_type) (otelcol_exporter_queue_size)
          / max by (host, zone, data_type) (otelcol_exporter_queue_capacity) > 0.25
        for: 10m
        labels: {severity: warning, service: collector}
        annotations:
          summary: "{{ $labels.data_type }} of {{ $labels.host }} wait on its disk, and fill {{ $value | humanizePercentage }} of their room"
          runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#lineswait
      - alert: LinesRefused
        expr: >-
          sum by (host, zone) (increase(otelcol_exporter_lost_log_records[1h])) > 0
          or sum by (host, zone) (increase(otelcol_exporter_lost_spans[1h])) > 0
        labels: {severity: warning, service: collector}
        annotations:
          summary: "{{ $value | humanize }} lines of {{ $labels.host }} were refused for good within the last hour"
          runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#linesrefused

  - name: holdfast/collector/slow
    interval: 1m
    rules:
      # However small the queue is, and also if the collector has never delivered anything.
      - alert: LogDeliveryStalled
        expr: >-
          max by (host, zone) (otelcol_exporter_queue_size{data_type="logs"}) > 0
          unless on (host) increase(otelcol_exporter_sent_log_records[5m]) > 0
        for: 5m
        labels: {severity: warning, service: collector}
        annotations:
          summary: "Logs are queued on {{ $labels.host }}, and none are delivered"
          runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#logdeliverystalled

      # An hourly timer of node_exporter writes to the journal of every host.
      - alert: HostSendsNoLogs
        expr: >-
          max by (host, zone) (up{job="collector"} == 1 and up{job="collector"} offset 3h == 1)
          unless on (host) (increase(otelcol_exporter_sent_log_records[3h]) > 0 or otelcol_exporter_queue_size{data_type="logs"} > 0)
        labels: {severity: warning, service: collector}
        annotations:
          summary: "{{ $labels.host }} has sent no logs for 3 hours"
          runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#hostsendsnologs

      # The collector writes its metrics to a file, which outlives it.
      - alert: MetricsMissing
        expr: >-
          up{job="collector"} == 1 and on (host) up{job="node_exporter"} == 1 unless on (host) (
            otelcol_exporter_queue_size
            and on (host) node_time_seconds - on (host) node_textfile_mtime_seconds{file="/var/lib/holdfast/collector/metrics/collector.prom"} < 300
          )
        for: 10m
        labels: {severity: warning, service: collector}
        annotations:
          summary: "{{ $labels.job }} on {{ $labels.host }} responds, but current queue metrics are missing"
          runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#metricsmissing
