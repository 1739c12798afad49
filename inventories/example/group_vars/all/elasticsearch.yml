---
elasticsearch_version: "8.19"

# Snapshots are not encrypted, so they stay in the site and are lost with it. `elasticsearch_offsite: true` changes that.
elasticsearch_object_store: snapshots

elasticsearch_roles:
  catalog: {indices: [{names: [products-*], privileges: [create_index, read, write]}]}
elasticsearch_users:
  catalog: {secret: elasticsearch/catalog, roles: [catalog]}
