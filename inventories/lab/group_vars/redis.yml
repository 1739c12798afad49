---
# An example application's cache user.
redis_users:
  app_cache:
    secret: redis/app_cache
    keys: ["app:*"]
