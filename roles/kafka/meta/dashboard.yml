---
title: Kafka
panels:
  - title: Members in sync
    description: 1 for a member that runs, follows the controllers and has all of its partitions' records.
    unit: count
    query: max by (host) (kafka_member_in_sync{zone=~"$zone"})
  - title: Under-replicated partitions
    description: Above 0, one more failure can stop writes.
    unit: count
    query: max by (host) (kafka_partitions_under_replicated{zone=~"$zone"})
    site: true
  - title: Partitions led
    description: A leader handles all reads and writes of its partition. A restarted broker gets its share back within five minutes.
    unit: count
    query: max by (host) (kafka_partitions_led{zone=~"$zone"})
  - title: Records written
    description: The ten busiest topics.
    unit: rate
    query: topk(10, max by (topic) (rate(kafka_records_total{zone=~"$zone"}[5m])))
  - title: Consumer lag
    description: Records after the group's committed offsets, for the ten groups that are furthest behind.
    unit: count
    query: topk(10, sum by (group) (max by (group, topic) (kafka_consumer_lag_records{zone=~"$zone"})))
