---
rule_files: [../../roles/etcd/meta/alerts.yml]
evaluation_interval: 1m
tests:
  - interval: 1m
    input_series:
      - {series: 'etcd_server_has_leader{host="data-a1"}', values: 1 0x3}
      - {series: 'etcd_server_has_leader{host="data-b1"}', values: 1x4}
    alert_rule_test:
      - {eval_time: 1m, alertname: EtcdLeaderless, exp_alerts: []}
      - eval_time: 2m
        alertname: EtcdLeaderless
        exp_alerts:
          - exp_labels: {severity: critical, service: etcd, host: data-a1}
            exp_annotations:
              summary: "etcd on data-a1 has had no leader for a minute: PostgreSQL cannot fail over either"
              runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#etcdleaderless

  # All members go down, one after the other, so EtcdLeaderless has no metric.
  - interval: 1m
    input_series:
      - {series: 'up{job="etcd", host="a1"}', values: 0x10}
      - {series: 'up{job="etcd", host="b1"}', values: 1x4 0x5}
      - {series: 'up{job="etcd", host="c1"}', values: 1x4 0x5}
      - {series: 'etcd_server_has_leader{job="etcd", host="b1"}', values: 1x4}
      - {series: 'etcd_server_has_leader{job="etcd", host="c1"}', values: 1x4}
    alert_rule_test:
      - {eval_time: 5m, alertname: EtcdQuorumLost, exp_alerts: []}
      - eval_time: 6m
        alertname: EtcdQuorumLost
        exp_alerts:
          - exp_labels: {severity: critical, service: etcd}
            exp_annotations:
              summary: "No majority of the etcd members reports a leader"
              runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#etcdquorumlost
      - {eval_time: 6m, alertname: EtcdLeaderless, exp_alerts: []}

  # The database grows on a1, and b1 stops reporting its size.
  - interval: 1m
    input_series:
      - {series: 'up{job="etcd", host="a1"}', values: 1x20}
      - {series: 'up{job="etcd", host="b1"}', values: 1x20}
      - {series: 'etcd_server_has_leader{job="etcd", host="a1"}', values: 1x20}
      - {series: 'etcd_server_has_leader{job="etcd", host="b1"}', values: 1x20}
      - {series: 'etcd_mvcc_db_total_size_in_bytes{host="a1"}', values: 10x4 85x15}
      - {series: 'etcd_server_quota_backend_bytes{host="a1"}', values: 100x20}
      - {series: 'etcd_mvcc_db_total_size_in_bytes{host="b1"}', values: 1x4 stale}
    alert_rule_test:
      - {eval_time: 14m, alertname: EtcdDatabaseFull, exp_alerts: []}
      - eval_time: 15m
        alertname: EtcdDatabaseFull
        exp_alerts:
          - exp_labels: {severity: warning, service: etcd, host: a1}
            exp_annotations:
              summary: "etcd on a1 has used 85% of its quota"
              runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#etcddatabasefull
      - {eval_time: 14m, alertname: MetricsMissing, exp_alerts: []}
      - eval_time: 15m
        alertname: MetricsMissing
        exp_alerts:
          - exp_labels: {severity: warning, service: etcd, job: etcd, host: b1}
            exp_annotations:
              summary: "etcd on b1 responds, but leader or database size metrics are missing"
              runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#metricsmissing
