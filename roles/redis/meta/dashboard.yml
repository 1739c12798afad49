---
title: Redis
panels:
  - title: Connected replicas
    description: Only a primary has replicas. If no member has any, the data exists on one host only.
    unit: count
    query: max by (host) (redis_connected_slaves{zone=~"$zone"})
    site: true
  - title: Commands
    description: Commands processed for applications. A drop to 0 while clients are connected is an outage.
    unit: rate
    query: sum by (host) (rate(redis_commands_processed_total{zone=~"$zone"}[5m]))
  - title: Memory
    description: At `redis_maxmemory`, Redis evicts keys or rejects writes, depending on the eviction policy.
    unit: bytes
    query: max by (host) (redis_memory_used_bytes{zone=~"$zone"})
  - title: Evicted keys
    description: A value above 0 means that Redis has too little memory for its data.
    unit: rate
    query: sum by (host) (rate(redis_evicted_keys_total{zone=~"$zone"}[5m]))
  - title: Clients
    description: A spike indicates an application that leaks connections or keeps restarting.
    unit: count
    query: max by (host) (redis_connected_clients{zone=~"$zone"})
