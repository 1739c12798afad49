---
# All databases are in this file, because Ansible does not merge a variable from several files. `shop` comes from apps/.
postgresql_databases:
  catalog: {extensions: [vector, pg_trgm]}      # pgvector, for embeddings
  grafana: {}
  keycloak: {}
  kong: {}
  object_store: {}

# Each database is owned by the role of its name. Users act as that role, so their tables outlive a rotation.
postgresql_roles:
  catalog_rw: {secret: postgresql/catalog_rw, member_of: [catalog], settings: {role: catalog, statement_timeout: 30s}}
  reporting: {secret: postgresql/reporting, connection_limit: 10}
  grafana_app: {secret: grafana_database/password, member_of: [grafana], settings: {role: grafana}}
  keycloak_app: {secret: keycloak/database, member_of: [keycloak], settings: {role: keycloak}}
  kong_app: {secret: kong_database/password, member_of: [kong], settings: {role: kong}}
  object_store_app: {secret: object_store/database, member_of: [object_store], settings: {role: object_store}}

postgresql_grants:
  - {role: reporting, database: catalog, schema: public, objects: tables, privileges: [SELECT], default: true}

# For dedicated hosts with 64 GB of memory and SSDs.
postgresql_shared_buffers: 16GB
postgresql_max_connections: 500
postgresql_parameters:
  effective_cache_size: 44GB
  random_page_cost: 1.1
