---
major_changes:
  - The service ``ollama`` serves language models on several hosts, behind TLS and API keys.
  - The service ``neo4j`` runs Neo4j's community edition as a single server, with backups and a drill.
minor_changes:
  - A descriptor's ``login`` takes ``auth`` and ``path``, so an HTTP service needs no Python to test its passwords.
  - The module ``artifact`` unpacks an archive with ``unpack``.
