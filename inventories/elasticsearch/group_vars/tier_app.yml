---
# The files from which the application reads its credentials.
credentials_files:
  - {secret: elasticsearch/shop, path: /etc/shop/elasticsearch.json}
  # Another component gets an API key that can only read and write orders.
  - secret: elasticsearch/shop
    path: /etc/shop/search.json
    api_key:
      role_descriptors: {orders: {indices: [{names: [orders-*], privileges: [read, write]}]}}
      expiration: 90d
