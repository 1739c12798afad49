---
# Credential files for an application that Holdfast does not manage.
credentials_files:
  - {secret: postgresql/app_rw, database: app, path: /etc/app/database.json}
  - {secret: redis/app_cache, path: /etc/app/cache.json}
  - {secret: rabbitmq/app, path: /etc/app/queue.json}
  - {secret: consul/shop, path: /etc/shop/consul.json}
