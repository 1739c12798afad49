---
logs_replicas: 0          # Elasticsearch has one node
collector_share: 100      # keep the trace of every order
