---
site_secrets:
  kafka:
    shop: {rotation: alternate}

kafka_topics:
  orders: {partitions: 6}
  infrastructure-events: {partitions: 12, settings: {retention.ms: 86400000, cleanup.policy: [compact, delete]}}

kafka_users:
  shop:
    secret: kafka/shop
    acls:
      - {topic: orders, operations: [read, write]}
      - {topic: "infrastructure-*", operations: [describe, describe_configs]}
      - {group: "shop-*", operations: [read]}
      - {transactional_id: "shop-*", operations: [write, describe]}
    quota: {producer_byte_rate: 10485760}

# Lab hosts share one machine.
kafka_heap: 256
kafka_rotation_drain: 5
