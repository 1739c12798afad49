---
kafka_heap: 6GiB

kafka_topics:
  product-changes: {partitions: 12, settings: {cleanup.policy: compact}}
  page-views: {partitions: 12, settings: {retention.ms: 259200000}}      # three days

kafka_users:
  catalog:
    secret: kafka/catalog
    acls:
      - {topic: product-changes, operations: [read, write]}
      - {topic: page-views, operations: [read, write]}
      - {group: "catalog-*", operations: [read]}
