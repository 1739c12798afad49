---
minor_changes:
  - A PostgreSQL database with the extension ``vector`` gets the pgvector package by itself.
