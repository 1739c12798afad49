---
artifact: files/dist/shop-{version}-py3-none-any.whl
version: "1.0.0"
packages: [python3-fastapi, python3-psycopg2, python3-uvicorn]
command: [python, -m, shop.worker]
needs: [postgresql/shop]
secrets: {signing_key: {}}
env: {GREETING: "100% \"$5\" `off` \\ {{ now }}\nsecond line"}
env_templates: {DATABASE_ADDRESS: "${POSTGRESQL_HOST}:${POSTGRESQL_PORT}"}
