---
bugfixes:
  - The alert RedisClusterDown now fires, and ``holdfast status`` reports Redis as down, when a shard has no primary.
