---
# An example application database.
postgresql_databases:
  app:
    schemas: [app]
    extensions: [pg_trgm]

postgresql_roles:
  app_rw:
    secret: postgresql/app_rw
    member_of: [app]
    connection_limit: 100
    settings: {role: app, statement_timeout: 30s}
  reporting:
    secret: postgresql/reporting
    connection_limit: 20

postgresql_grants:
  - {role: reporting, database: app, schema: app, objects: tables, privileges: [SELECT], default: true}

# The queries that a drill runs against the restored backup.
postgresql_drill_queries:
  - {database: app, query: "SELECT count(*) FROM pg_namespace WHERE nspname = 'app'", expect: "1"}
