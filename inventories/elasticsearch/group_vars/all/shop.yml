---
# An example application that indexes and searches documents.
elasticsearch_index_templates:
  orders:
    index_patterns: [orders-*]
    template:
      settings: {number_of_shards: 1, number_of_replicas: 1}
      mappings: {properties: {item: {type: keyword}, placed: {type: date}}}
elasticsearch_roles:
  shop:
    cluster: [manage_own_api_key]     # for its clients that authenticate with an API key
    indices: [{names: [orders-*], privileges: [create_index, read, write]}]
elasticsearch_users:
  shop: {secret: elasticsearch/shop, roles: shop, full_name: The shop}
