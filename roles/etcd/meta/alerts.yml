---
groups:
  - name: etcd
    rules:
      - alert: EtcdLeaderless
        expr: etcd_server_has_leader == 0
        for: 1m
        labels: {severity: critical, service: etcd}
        annotations:
          summary: "etcd on {{ $labels.host }} has had no leader for a minute: PostgreSQL cannot fail over either"
          runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#etcdleaderless

      # Members that are down or do not report the metric count as leaderless.
      - alert: EtcdQuorumLost
        expr: (count(etcd_server_has_leader{job="etcd"} == 1 and on (job, host) up == 1) or vector(0)) <= count(up{job="etcd"}) / 2
        for: 1m
        labels: {severity: critical, service: etcd}
        annotations:
          summary: "No majority of the etcd members reports a leader"
          runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#etcdquorumlost

  - name: holdfast/etcd/slow
    interval: 1m
    rules:
      - alert: EtcdDatabaseFull
        expr: max by (host, zone) (etcd_mvcc_db_total_size_in_bytes / etcd_server_quota_backend_bytes) > 0.8
        for: 10m
        labels: {severity: warning, service: etcd}
        annotations:
          summary: "etcd on {{ $labels.host }} has used {{ $value | humanizePercentage }} of its quota"
          runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#etcddatabasefull

      - alert: MetricsMissing
        expr: up{job="etcd"} == 1 unless on (host) (etcd_server_has_leader and on (host) etcd_mvcc_db_total_size_in_bytes)
        for: 10m
        labels: {severity: warning, service: etcd}
        annotations:
          summary: "{{ $labels.job }} on {{ $labels.host }} responds, but leader or database size metrics are missing"
          runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#metricsmissing
