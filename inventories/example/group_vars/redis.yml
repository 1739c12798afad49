---
# The database hosts have enough memory for a larger cache.
redis_maxmemory: 4gb

# The applications' users.
redis_users:
  orders_cache:
    secret: redis/orders_cache
    keys: ["orders:*"]
    channels: ["orders:*"]
