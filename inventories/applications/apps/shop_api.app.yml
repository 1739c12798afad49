---
artifact: files/dist/shop-{version}-py3-none-any.whl
version: "1.0.0"
packages: [python3-fastapi, python3-psycopg2, python3-uvicorn]
command: [python, -m, uvicorn, "shop.api:app", --port, "${PORT}", --no-access-log]
migrate: [python, -m, shop.migrate]
port: 8000
smoke: [/api/orders]
metrics: /api/metrics
needs: [postgresql/shop]
route: {site: shop, path: /api/}
release: {step: 20s}
