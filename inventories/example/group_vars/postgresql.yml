---
# The database hosts have 64 GB of dedicated memory.
postgresql_shared_buffers: 16GB
postgresql_parameters:
  effective_cache_size: 44GB
  random_page_cost: 1.1

# The applications' databases, roles and grants.
postgresql_databases:
  orders:
    schemas: [orders]
    extensions: [pg_trgm]

postgresql_roles:
  orders_rw:
    secret: postgresql/orders_rw
    member_of: [orders]
    connection_limit: 120
    settings: {role: orders, statement_timeout: 30s}
  reporting:
    secret: postgresql/reporting
    connection_limit: 10

postgresql_grants:
  - {role: reporting, database: orders, schema: orders, objects: tables, privileges: [SELECT], default: true}
