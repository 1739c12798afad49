---
rule_files: [../../roles/rabbitmq/meta/alerts.yml]
group_eval_order: [rabbitmq, holdfast/rabbitmq/slow]
evaluation_interval: 1m
tests:
  - interval: 1m
    input_series:
      - {series: 'rabbitmq_alarms_memory_used_watermark{host="data-a1"}', values: 0 1x5}
      - {series: 'rabbitmq_alarms_memory_used_watermark{host="data-b1"}', values: 0x6}
    alert_rule_test:
      - {eval_time: 1m, alertname: PublishersBlocked, exp_alerts: []}
      - eval_time: 3m
        alertname: PublishersBlocked
        exp_alerts:
          - exp_labels: {severity: critical, service: rabbitmq, host: data-a1}
            exp_annotations:
              summary: RabbitMQ on data-a1 is low on memory or disk space, and publishers are blocked on all members
              runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#publishersblocked
  - interval: 1m
    input_series:
      - {series: 'up{job="rabbitmq/server", host="data-a1"}', values: 1x10}
      - {series: 'up{job="rabbitmq/server", host="data-b1"}', values: 1x5 0x5}
      - {series: 'up{job="rabbitmq/server", host="data-c1"}', values: 0x10}
    alert_rule_test:
      - {eval_time: 5m, alertname: RabbitmqMajorityLost, exp_alerts: []}
      - eval_time: 8m
        alertname: RabbitmqMajorityLost
        exp_alerts:
          - exp_labels: {severity: critical, service: rabbitmq}
            exp_annotations:
              summary: "RabbitMQ has lost the majority of its members: applications can neither publish nor consume messages"
              runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#rabbitmqmajoritylost

  # `dead` has no consumers. The leader of `orders` moves after 40 minutes, and `tasks` shrinks occasionally.
  - interval: 1m
    input_series:
      - {series: 'rabbitmq_detailed_queue_messages_ready{host="data-a1", vhost="app", queue="dead"}', values: 0x10 1x40 2x50}
      - {series: 'rabbitmq_detailed_queue_messages_ready{host="data-a1", vhost="app", queue="orders"}', values: 5x40 _x60}
      - {series: 'rabbitmq_detailed_queue_messages_ready{host="data-b1", vhost="app", queue="orders"}', values: _x40 5x20 4x40}
      - {series: 'rabbitmq_detailed_queue_messages_ready{host="data-a1", vhost="app", queue="tasks"}', values: 5x50 4 5x50}
      - {series: 'rabbitmq_detailed_queue_messages_ready{host="data-a1", vhost="app", queue="empty"}', values: 0x100}
    alert_rule_test:
      - {eval_time: 55m, alertname: QueueNotConsumed, exp_alerts: []}
      - eval_time: 90m
        alertname: QueueNotConsumed
        exp_alerts:
          - exp_labels: {severity: warning, service: rabbitmq, vhost: app, queue: dead}
            exp_annotations:
              summary: The queue dead in app has messages and has not shrunk for an hour
              runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#queuenotconsumed

  - interval: 1m
    input_series:
      - {series: 'rabbitmq_detailed_queue_messages_ready{host="data-a1", vhost="app", queue="orders"}', values: 9000+100x60}
      - {series: 'rabbitmq_detailed_queue_messages_ready{host="data-b1", vhost="app", queue="tasks"}', values: 20000-10x60}
    alert_rule_test:
      - {eval_time: 20m, alertname: QueueBacklogGrowing, exp_alerts: []}
      - eval_time: 50m
        alertname: QueueBacklogGrowing
        exp_alerts:
          - exp_labels: {severity: warning, service: rabbitmq, vhost: app, queue: orders}
            exp_annotations:
              summary: The queue orders in app has had more than 10,000 ready messages for 30 minutes and is still growing
              runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#queuebackloggrowing

  # The disk alarm alone blocks publishers. b1 stops reporting its alarms.
  - interval: 1m
    input_series:
      - {series: 'up{job="rabbitmq/server", host="a1"}', values: 1x20}
      - {series: 'up{job="rabbitmq/server", host="b1"}', values: 1x20}
      - {series: 'rabbitmq_alarms_memory_used_watermark{host="a1"}', values: 0x20}
      - {series: 'rabbitmq_alarms_free_disk_space_watermark{host="a1"}', values: 0x4 1x15}
      - {series: 'rabbitmq_alarms_memory_used_watermark{host="b1"}', values: 0x4 stale}
      - {series: 'rabbitmq_alarms_free_disk_space_watermark{host="b1"}', values: 0x4 stale}
    alert_rule_test:
      - {eval_time: 5m, alertname: PublishersBlocked, exp_alerts: []}
      - eval_time: 6m
        alertname: PublishersBlocked
        exp_alerts:
          - exp_labels: {severity: critical, service: rabbitmq, host: a1}
            exp_annotations:
              summary: "RabbitMQ on a1 is low on memory or disk space, and publishers are blocked on all members"
              runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#publishersblocked
      - {eval_time: 14m, alertname: MetricsMissing, exp_alerts: []}
      - eval_time: 15m
        alertname: MetricsMissing
        exp_alerts:
          - exp_labels: {severity: warning, service: rabbitmq, job: rabbitmq/server, host: b1}
            exp_annotations:
              summary: "rabbitmq/server on b1 responds, but alarm metrics are missing"
              runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#metricsmissing

  # b1 goes down. orders had two replicas and mail has three; the queue old is deleted.
  - interval: 1m
    input_series:
      - {series: 'rabbitmq_detailed_raft_term_total{vhost="shop", queue="orders", host="a1"}', values: 1x10}
      - {series: 'rabbitmq_detailed_raft_term_total{vhost="shop", queue="orders", host="b1"}', values: 1x4 stale}
      - {series: 'rabbitmq_detailed_raft_term_total{vhost="shop", queue="mail", host="a1"}', values: 1x10}
      - {series: 'rabbitmq_detailed_raft_term_total{vhost="shop", queue="mail", host="b1"}', values: 1x4 stale}
      - {series: 'rabbitmq_detailed_raft_term_total{vhost="shop", queue="mail", host="c1"}', values: 1x10}
      - {series: 'rabbitmq_detailed_raft_term_total{vhost="shop", queue="old", host="a1"}', values: 1x4 stale}
    alert_rule_test:
      - {eval_time: 6m, alertname: QueueQuorumLost, exp_alerts: []}
      - eval_time: 7m
        alertname: QueueQuorumLost
        exp_alerts:
          - exp_labels: {severity: critical, service: rabbitmq, vhost: shop, queue: orders}
            exp_annotations:
              summary: "The quorum queue orders in shop has lost the majority of its replicas"
              runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#queuequorumlost

  # b1 goes down with a classic queue. mail gets a new leader, and the queue old is deleted.
  - interval: 1m
    input_series:
      - {series: 'up{job="rabbitmq/queues", host="a1"}', values: 1x30}
      - {series: 'up{job="rabbitmq/queues", host="b1"}', values: 1x4 0x19 1x5}
      - {series: 'rabbitmq_detailed_queue_messages_ready{vhost="shop", queue="classic", host="b1"}', values: 1x4 stale}
      - {series: 'rabbitmq_detailed_queue_messages_ready{vhost="shop", queue="amq.gen-x", host="b1"}', values: 1x4 stale}
      - {series: 'rabbitmq_detailed_queue_messages_ready{vhost="shop", queue="mail", host="b1"}', values: 1x4 stale}
      - {series: 'rabbitmq_detailed_queue_messages_ready{vhost="shop", queue="mail", host="a1"}', values: _x6 1x24}
      - {series: 'rabbitmq_detailed_queue_messages_ready{vhost="shop", queue="old", host="a1"}', values: 1x4 stale}
    alert_rule_test:
      - {eval_time: 9m, alertname: QueueUnavailable, exp_alerts: []}
      - {eval_time: 26m, alertname: QueueUnavailable, exp_alerts: []}
      - eval_time: 20m
        alertname: QueueUnavailable
        exp_alerts:
          - exp_labels: {severity: warning, service: rabbitmq, vhost: shop, queue: classic, host: b1}
            exp_annotations:
              summary: "The queue classic in shop has had no leader since b1 went down"
              runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#queueunavailable

  # All members are running, but a1 cannot reach one peer. A shovel keeps restarting.
  - interval: 1m
    input_series:
      - {series: 'up{job="rabbitmq/server", host="a1"}', values: 1x15}
      - {series: 'up{job="rabbitmq/server", host="b1"}', values: 1x15}
      - {series: 'rabbitmq_unreachable_cluster_peers_count{host="a1"}', values: 0x4 1x10}
      - {series: 'rabbitmq_shovel_dynamic{host="a1", status="running"}', values: 1x15}
      - {series: 'rabbitmq_shovel_dynamic{host="a1", status="terminated"}', values: _x5 1x10}
    alert_rule_test:
      - {eval_time: 9m, alertname: RabbitmqPartitioned, exp_alerts: []}
      - eval_time: 10m
        alertname: RabbitmqPartitioned
        exp_alerts:
          - exp_labels: {severity: warning, service: rabbitmq, host: a1}
            exp_annotations:
              summary: "RabbitMQ on a1 cannot reach 1 of its peers"
              runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#rabbitmqpartitioned
      - {eval_time: 9m, alertname: ShovelStopped, exp_alerts: []}
      - eval_time: 10m
        alertname: ShovelStopped
        exp_alerts:
          - exp_labels: {severity: warning, service: rabbitmq, host: a1}
            exp_annotations:
              summary: "Shovels on a1 are not running"
              runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#shovelstopped
