---
rule_files: [../../roles/kafka/meta/alerts.yml]
evaluation_interval: 1m
group_eval_order: [holdfast/kafka]
tests:
  - interval: 1m
    input_series:
      - {series: 'kafka_cluster_readable{host="a1"}', values: 1x4 0x10}
      - {series: 'kafka_cluster_readable{host="b1"}', values: 0x14}
    alert_rule_test:
      - {eval_time: 6m, alertname: KafkaUnavailable, exp_alerts: []}
      - eval_time: 8m
        alertname: KafkaUnavailable
        exp_alerts:
          - exp_labels: {severity: critical, service: kafka}
            exp_annotations:
              summary: Kafka has no controller quorum, or no running broker
              runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#kafkaunavailable

  - interval: 1m
    input_series:
      - {series: 'kafka_partitions_unavailable{host="a1"}', values: 0x4 6x10}
    alert_rule_test:
      - {eval_time: 6m, alertname: KafkaPartitionsUnavailable, exp_alerts: []}
      - eval_time: 8m
        alertname: KafkaPartitionsUnavailable
        exp_alerts:
          - exp_labels: {severity: critical, service: kafka}
            exp_annotations:
              summary: 6 Kafka partitions have no leader or too few in-sync replicas, and reject writes
              runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#kafkapartitionsunavailable

  - interval: 1m
    input_series:
      - {series: 'kafka_member_in_sync{host="a1", zone="a"}', values: 1x4 0x15}
      - {series: 'kafka_cluster_readable{host="a1"}', values: 1x19}
    alert_rule_test:
      - {eval_time: 14m, alertname: KafkaMemberOutOfSync, exp_alerts: []}
      - eval_time: 16m
        alertname: KafkaMemberOutOfSync
        exp_alerts:
          - exp_labels: {severity: warning, service: kafka, host: a1, zone: a}
            exp_annotations:
              summary: Kafka on a1 is down or behind
              runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#kafkamemberoutofsync

  - interval: 1m
    input_series:
      - {series: 'kafka_consumer_lag_records{host="a1", group="slow", topic="orders"}', values: 20000+100x40}
      - {series: 'kafka_consumer_lag_records{host="a1", group="catching-up", topic="orders"}', values: 90000-100x40}
    alert_rule_test:
      - {eval_time: 20m, alertname: KafkaConsumerLagGrowing, exp_alerts: []}
      - eval_time: 35m
        alertname: KafkaConsumerLagGrowing
        exp_alerts:
          - exp_labels: {severity: warning, service: kafka, group: slow, topic: orders}
            exp_annotations:
              summary: The consumer group slow has been over 10,000 records behind on orders for 30 minutes, and falls further behind
              runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#kafkaconsumerlaggrowing

  - interval: 1m
    input_series:
      - {series: 'node_systemd_unit_state{host="a1", name="kafka.service", state="active"}', values: 1x30}
      - {series: 'kafka_metrics_timestamp_seconds{host="a1"}', values: 0+60x5 300x25}
    alert_rule_test:
      - {eval_time: 15m, alertname: MetricsMissing, exp_alerts: []}
      - eval_time: 25m
        alertname: MetricsMissing
        exp_alerts:
          - exp_labels: {severity: warning, service: kafka, host: a1, name: kafka.service, state: active}
            exp_annotations:
              summary: Kafka runs on a1, but its metrics are missing or old
              runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#metricsmissing

  # The standby has caught up for ten minutes, and then its metric disappears.
  - interval: 1m
    input_series:
      - {series: 'kafka_standby_synced_timestamp_seconds{host="a1", role="standby"}', values: 0+60x10 stale}
      - {series: 'kafka_standby_synced_timestamp_seconds{host="b1", role="standby"}', values: 0x60}
    alert_rule_test:
      - {eval_time: 15m, alertname: KafkaStandbyLagging, exp_alerts: []}
      - eval_time: 60m
        alertname: KafkaStandbyLagging
        exp_alerts:
          - exp_labels: {severity: warning, service: kafka}
            exp_annotations:
              summary: This site's Kafka lacks over five minutes of the active site's records, or does not follow it
              runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#kafkastandbylagging
