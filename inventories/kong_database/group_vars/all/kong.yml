---
# The database in which Kong stores its configuration.
postgresql_databases: {kong: {}}
postgresql_roles: {kong_app: {secret: kong_database/password, member_of: [kong], settings: {role: kong}}}
