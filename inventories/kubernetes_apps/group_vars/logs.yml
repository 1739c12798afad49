---
logs_replicas: 0      # Elasticsearch has one member
