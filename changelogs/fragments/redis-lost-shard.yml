---
bugfixes:
  - The alert RedisClusterDown now fires, and ``holdfast status`` reports Redis as down, when a shard has no primary.
  - A member can now join a Redis Cluster in a run that also restarts the other members.
