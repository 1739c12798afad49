---
rule_files: [../../roles/collector/meta/alerts.yml]
evaluation_interval: 1m
group_eval_order: [collector, holdfast/collector/slow]
tests:
  # The log backend is down from minute 10, and the queue fills by 1% per minute.
  - interval: 1m
    input_series:
      - {series: 'otelcol_exporter_queue_size{host="data-a1", zone="a", data_type="logs"}', values: 0x9 0+1x60}
      - {series: 'otelcol_exporter_queue_capacity{host="data-a1", zone="a", data_type="logs"}', values: 100x70}
      - {series: 'up{job="collector", host="data-a1", zone="a"}', values: 1x70}
      - {series: 'otelcol_exporter_send_failed_log_records{host="data-a1", zone="a"}', values: _x30 1x40}
      - {series: 'otelcol_exporter_send_failed_spans{host="data-a1", zone="a"}', values: _x30 2x40}
      - {series: 'otelcol_elasticsearch_docs_processed{host="data-a1", zone="a", error_type="parsing", http_response_status_code="400"}', values: _x30 4x40}
      - {series: 'otelcol_elasticsearch_docs_processed{host="data-a1", zone="a", error_type="conflict", http_response_status_code="409"}', values: 0+9x70}
      - {series: 'otelcol_elasticsearch_docs_processed{host="data-a1", zone="a", outcome="timeout"}', values: 0+9x70}
    alert_rule_test:
      - {eval_time: 40m, alertname: LogExportBacklog, exp_alerts: []}
      - eval_time: 50m
        alertname: LogExportBacklog
        exp_alerts:
          - exp_labels: {severity: warning, service: collector, host: data-a1, zone: a, data_type: logs}
            exp_annotations:
              summary: The disk queue for logs on data-a1 is 40% full
              runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#logexportbacklog
      - {eval_time: 25m, alertname: LogRecordsRejected, exp_alerts: []}
      - eval_time: 31m
        alertname: LogRecordsRejected
        exp_alerts:
          - exp_labels: {severity: warning, service: collector, host: data-a1, zone: a}
            exp_annotations:
              summary: 7 log records or spans from data-a1 were permanently rejected in the last hour
              runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#logrecordsrejected

  # Delivery stops on a1 with a small queue, works on b1, and has never worked on c1.
  - interval: 1m
    input_series:
      - {series: 'otelcol_exporter_queue_size{host="a1", data_type="logs"}', values: 0x4 900x20}
      - {series: 'otelcol_exporter_sent_log_records{host="a1"}', values: 0+10x4 40x20}
      - {series: 'otelcol_exporter_queue_size{host="b1", data_type="logs"}', values: 900x25}
      - {series: 'otelcol_exporter_sent_log_records{host="b1"}', values: 0+10x25}
      - {series: 'otelcol_exporter_queue_size{host="c1", data_type="logs"}', values: _x8 900x17}
    alert_rule_test:
      - {eval_time: 12m, alertname: LogDeliveryStalled, exp_alerts: []}
      - eval_time: 15m
        alertname: LogDeliveryStalled
        exp_alerts:
          - exp_labels: {severity: warning, service: collector, host: a1}
            exp_annotations:
              summary: "Logs are queued on a1, and none are delivered"
              runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#logdeliverystalled
          - exp_labels: {severity: warning, service: collector, host: c1}
            exp_annotations:
              summary: "Logs are queued on c1, and none are delivered"
              runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#logdeliverystalled

  # a1 reads no logs, so none are queued either.
  - interval: 4m
    input_series:
      - {series: 'up{job="collector", host="a1"}', values: 1x50}
      - {series: 'up{job="collector", host="b1"}', values: 1x50}
      - {series: 'otelcol_exporter_sent_log_records{host="a1"}', values: 40x50}
      - {series: 'otelcol_exporter_sent_log_records{host="b1"}', values: 0+1x50}
    alert_rule_test:
      - {eval_time: 2h, alertname: HostSendsNoLogs, exp_alerts: []}
      - eval_time: 190m
        alertname: HostSendsNoLogs
        exp_alerts:
          - exp_labels: {severity: warning, service: collector, host: a1}
            exp_annotations:
              summary: "a1 has sent no logs for 3 hours"
              runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#hostsendsnologs

  # a1 stops reporting its own metrics.
  - interval: 1m
    input_series:
      - {series: 'up{job="collector", host="a1"}', values: 1x20}
      - {series: 'up{job="collector", host="b1"}', values: 1x20}
      - {series: 'otelcol_exporter_queue_size{host="a1"}', values: 0x4 stale}
      - {series: 'otelcol_exporter_queue_size{host="b1"}', values: 0x20}
    alert_rule_test:
      - {eval_time: 14m, alertname: MetricsMissing, exp_alerts: []}
      - eval_time: 15m
        alertname: MetricsMissing
        exp_alerts:
          - exp_labels: {severity: warning, service: collector, job: collector, host: a1}
            exp_annotations:
              summary: "collector on a1 responds, but current queue metrics are missing"
              runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#metricsmissing
