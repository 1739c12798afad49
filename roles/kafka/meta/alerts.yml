---
groups:
  - name: holdfast/kafka
    interval: 1m
    rules:
      # The member that reports a group changes with its coordinator.
      - record: group:kafka_consumer_lag_records:max
        expr: max by (group, topic) (kafka_consumer_lag_records)

      - alert: KafkaUnavailable
        expr: max(kafka_cluster_readable) == 0
        for: 2m
        labels: {severity: critical, service: kafka}
        annotations:
          summary: "Kafka has no controller quorum, or no running broker"
          runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#kafkaunavailable

      - alert: KafkaPartitionsUnavailable
        expr: max(kafka_partitions_unavailable) > 0
        for: 2m
        labels: {severity: critical, service: kafka}
        annotations:
          summary: "{{ $value }} Kafka partitions have no leader or too few in-sync replicas, and reject writes"
          runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#kafkapartitionsunavailable

      - alert: KafkaMemberOutOfSync
        expr: max by (host, zone) (kafka_member_in_sync) == 0 and on () max(kafka_cluster_readable) == 1
        for: 10m
        labels: {severity: warning, service: kafka}
        annotations:
          summary: "Kafka on {{ $labels.host }} is down or behind"
          runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#kafkamemberoutofsync

      - alert: KafkaConsumerLagGrowing
        expr: >-
          min_over_time(group:kafka_consumer_lag_records:max[30m]) > 10000
          and group:kafka_consumer_lag_records:max > group:kafka_consumer_lag_records:max offset 30m
        labels: {severity: warning, service: kafka}
        annotations:
          summary: "The consumer group {{ $labels.group }} has been over 10,000 records behind on {{ $labels.topic }} for 30 minutes, and falls further behind"
          runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#kafkaconsumerlaggrowing

      # The active site reports the current time. The alert outlasts its metric by a day.
      - alert: KafkaStandbyLagging
        expr: time() - max(last_over_time(kafka_standby_synced_timestamp_seconds[1d])) > 300
        for: 5m
        labels: {severity: warning, service: kafka}
        annotations:
          summary: "This site's Kafka lacks over five minutes of the active site's records, or does not follow it"
          runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#kafkastandbylagging

      - alert: MetricsMissing
        expr: >-
          node_systemd_unit_state{name="kafka.service", state="active"} == 1 unless on (host) time() - kafka_metrics_timestamp_seconds < 300
        for: 10m
        labels: {severity: warning, service: kafka}
        annotations:
          summary: "Kafka runs on {{ $labels.host }}, but its metrics are missing or old"
          runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#metricsmissing
