---
# PostgreSQL across three zones, tested as a client, both in normal operation and during a zone loss.
scenario:
  name: postgresql
