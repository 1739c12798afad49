---
artifact: https://files.example.org/shop/shop-worker-{version}.tar.gz
version: "1.0.0"
packages: [nodejs]
command: [node, worker.js]
needs: [postgresql/shop, rabbitmq/shop]
secrets: {signing_key: {}}
