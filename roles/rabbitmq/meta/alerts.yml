---
groups:
  - name: rabbitmq
    rules:
      - alert: PublishersBlocked
        expr: max by (host) (rabbitmq_alarms_memory_used_watermark == 1 or rabbitmq_alarms_free_disk_space_watermark == 1)
        for: 1m
        labels: {severity: critical, service: rabbitmq}
        annotations:
          summary: RabbitMQ on {{ $labels.host }} is low on memory or disk space, and publishers are blocked on all members
          runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#publishersblocked

      # A member that reaches fewer than half of its peers pauses itself.
      - alert: RabbitmqMajorityLost
        expr: sum(up{job="rabbitmq/server"}) <= count(up{job="rabbitmq/server"}) / 2
        for: 1m
        labels: {severity: critical, service: rabbitmq}
        annotations:
          summary: "RabbitMQ has lost the majority of its members: applications can neither publish nor consume messages"
          runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#rabbitmqmajoritylost

      # Aggregated over the members, because the queue leader can move.
      - record: queue:rabbitmq_messages_ready:max
        expr: max by (vhost, queue) (rabbitmq_detailed_queue_messages_ready)

      - alert: QueueBacklogGrowing
        expr: >-
          min_over_time(queue:rabbitmq_messages_ready:max[30m]) > 10000 and deriv(queue:rabbitmq_messages_ready:max[30m]) > 0
          and queue:rabbitmq_messages_ready:max offset 30m
        labels: {severity: warning, service: rabbitmq}
        annotations:
          summary: "The queue {{ $labels.queue }} in {{ $labels.vhost }} has had more than 10,000 ready messages for 30 minutes and is still growing"
          runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#queuebackloggrowing

      # There are no consumers, or they are slower than the publishers.
      - alert: QueueNotConsumed
        expr: resets(queue:rabbitmq_messages_ready:max[1h]) == 0 and queue:rabbitmq_messages_ready:max offset 1h > 0
        labels: {severity: warning, service: rabbitmq}
        annotations:
          summary: "The queue {{ $labels.queue }} in {{ $labels.vhost }} has messages and has not shrunk for an hour"
          runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#queuenotconsumed

  - name: holdfast/rabbitmq/slow
    interval: 1m
    rules:
      # Each running replica of a quorum queue reports its Raft term. RabbitMQ 4.2 uses the second metric name.
      - record: queue:rabbitmq_replicas:count
        expr: count by (vhost, queue) (rabbitmq_detailed_raft_term_total{queue!=""} or rabbitmq_detailed_raft_term{queue!=""})

      - alert: QueueQuorumLost
        expr: queue:rabbitmq_replicas:count <= max_over_time(queue:rabbitmq_replicas:count[1d]) / 2
        for: 2m
        labels: {severity: critical, service: rabbitmq}
        annotations:
          summary: "The quorum queue {{ $labels.queue }} in {{ $labels.vhost }} has lost the majority of its replicas"
          runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#queuequorumlost

      # Only a queue's leader reports its length. The last leader is retained only while its host is down, so deleted queues drop out.
      - record: queue:rabbitmq_leader:last
        expr: >-
          group by (vhost, queue, host) (rabbitmq_detailed_queue_messages_ready{queue!~"amq[.]gen-.*"})
          or on (vhost, queue) (queue:rabbitmq_leader:last and on (host) up{job="rabbitmq/queues"} == 0)

      - alert: QueueUnavailable
        expr: queue:rabbitmq_leader:last unless on (vhost, queue) rabbitmq_detailed_queue_messages_ready
        for: 5m
        labels: {severity: warning, service: rabbitmq}
        annotations:
          summary: "The queue {{ $labels.queue }} in {{ $labels.vhost }} has had no leader since {{ $labels.host }} went down"
          runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#queueunavailable

      - alert: RabbitmqPartitioned
        expr: max by (host, zone) (rabbitmq_unreachable_cluster_peers_count) > 0 unless on () up{job="rabbitmq/server"} == 0
        for: 5m
        labels: {severity: warning, service: rabbitmq}
        annotations:
          summary: "RabbitMQ on {{ $labels.host }} cannot reach {{ $value }} of its peers"
          runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#rabbitmqpartitioned

      - alert: ShovelStopped
        expr: sum by (host, zone) (rabbitmq_shovel_dynamic{status!="running"} or rabbitmq_shovel_static{status!="running"}) > 0
        for: 5m
        labels: {severity: warning, service: rabbitmq}
        annotations:
          summary: "Shovels on {{ $labels.host }} are not running"
          runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#shovelstopped

      - alert: MetricsMissing
        expr: >-
          up{job="rabbitmq/server"} == 1
          unless on (host) (rabbitmq_alarms_memory_used_watermark and rabbitmq_alarms_free_disk_space_watermark)
        for: 10m
        labels: {severity: warning, service: rabbitmq}
        annotations:
          summary: "{{ $labels.job }} on {{ $labels.host }} responds, but alarm metrics are missing"
          runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#metricsmissing
