---
minor_changes:
  - "``holdfast report`` writes an HTML page with each service's backups, proven restores, RTO and RPO, and the ages of secrets and certificates."
