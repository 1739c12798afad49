---
# Per service, on each store. The space is preallocated, and a quota never shrinks.
backup_store_quota: 50G
backup_store_quotas: {postgresql: 4T, neo4j: 200G}
