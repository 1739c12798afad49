---
redis_min_replicas_to_write: 0      # Redis has one member
