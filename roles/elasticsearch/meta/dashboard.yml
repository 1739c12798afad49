---
title: Elasticsearch
panels:
  - title: Unassigned shards
    description: Shards that are not allocated to any member. They stay unassigned until a member returns, or permanently if there is no room for them.
    unit: count
    query: max by (cluster) (elasticsearch_cluster_health_unassigned_shards{zone=~"$zone"})
    site: true
  - title: Indexing rate
    description: Documents indexed per member, including replicas.
    unit: rate
    query: sum by (host) (rate(elasticsearch_indices_indexing_index_total{zone=~"$zone"}[5m]))
  - title: Searches
    description: Shard-level queries per member.
    unit: rate
    query: sum by (host) (rate(elasticsearch_indices_search_query_total{zone=~"$zone"}[5m]))
  - title: Search latency
    description: Average query time per shard. It rises with heap usage and with oversized shards.
    unit: seconds
    query: >-
      sum by (host) (rate(elasticsearch_indices_search_query_time_seconds{zone=~"$zone"}[5m]))
      / sum by (host) (rate(elasticsearch_indices_search_query_total{zone=~"$zone"}[5m]))
  - title: Heap
    description: Heap utilization. It fluctuates; a member that stays above 90% will soon stop responding.
    unit: share
    query: >-
      max by (host) (elasticsearch_jvm_memory_used_bytes{area="heap", zone=~"$zone"}
      / elasticsearch_jvm_memory_max_bytes{area="heap", zone=~"$zone"})
  - title: Free disk space
    description: Below 15% no new shards are allocated to a member, and below 5% its indices become read-only.
    unit: share
    query: >-
      min by (host) (elasticsearch_filesystem_data_available_bytes{zone=~"$zone"}
      / elasticsearch_filesystem_data_size_bytes{zone=~"$zone"})
