---
artifact: files/dist/shop-worker-{version}.tar.gz
version: "1.0.0"
packages: [nodejs]
command: [node, worker.js]
needs: [postgresql/shop, rabbitmq/shop]
secrets: {signing_key: {}}
env: {GREETING: "100% \"$5\" `off` \\ {{ now }}\nsecond line"}
env_templates: {DATABASE_ADDRESS: "${POSTGRESQL_HOST}:${POSTGRESQL_PORT}"}
