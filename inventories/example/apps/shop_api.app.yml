---
artifact: https://files.example.org/shop/shop-api-{version}.tar.gz
version: "1.0.0"
packages: [python3-fastapi, python3-pika, python3-psycopg2, python3-redis, python3-uvicorn]
command: [python3, -m, uvicorn, "shop.api:app", --port, "${PORT}", --no-access-log]
migrate: [python3, -m, shop.migrate]
port: 8000
smoke: [/api/products]
metrics: /api/metrics
needs: [postgresql/shop, redis/shop, rabbitmq/shop, consul/shop]      # creates each one, with a user
route: {site: shop, path: /api/}
release: {strategy: canary}
