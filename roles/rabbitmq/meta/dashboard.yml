---
title: RabbitMQ
panels:
  - title: Ready messages
    description: By the member that hosts the queue leader. The number grows when consumers are absent or too slow.
    unit: count
    query: sum by (host) (rabbitmq_queue_messages_ready{zone=~"$zone"})
    site: true
  - title: Unacknowledged messages
    description: Delivered to consumers but not yet acknowledged. A persistently high number indicates stuck consumers.
    unit: count
    query: sum by (host) (rabbitmq_queue_messages_unacked{zone=~"$zone"})
  - title: Incoming message rate
    description: By the member that received the messages.
    unit: rate
    query: sum by (host) (rate(rabbitmq_global_messages_received_total{zone=~"$zone"}[5m]))
  - title: Memory usage
    description: Percentage of the memory high watermark. At 100%, publishers are blocked on all members.
    unit: share
    query: max by (host) (rabbitmq_process_resident_memory_bytes{zone=~"$zone"} / rabbitmq_resident_memory_limit_bytes)
  - title: Free disk space
    description: Below the free disk space limit, publishers are blocked on all members.
    unit: bytes
    query: min by (host) (rabbitmq_disk_space_available_bytes{zone=~"$zone"})
  - title: Connections
    description: If all connections are on one member, a proxy or a client's address list includes only that member.
    unit: count
    query: max by (host) (rabbitmq_connections{zone=~"$zone"})
