---
minor_changes:
  - "``elasticsearch_index_metrics: false`` turns off the metrics of each index and shard."
