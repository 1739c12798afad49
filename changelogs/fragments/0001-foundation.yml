---
release_summary: >-
  Initial release, with a multi-zone site model, transactional configuration bundles, secret and certificate management,
  and a PostgreSQL cluster that survives the loss of a zone.
