---
minor_changes:
  - The public lookup ``accounts`` returns the accounts of any service's users in every rotation phase. It replaces five lookups, whose names keep working.
  - The public lookup ``catalog`` replaces ``metrics``, ``names`` and five other views of the service catalog, whose names keep working.
  - The module ``drain_connections`` replaces ``postgresql_sessions`` and the three ``*_clients`` modules, whose names keep working.
