---
major_changes:
  - The new service ``vault`` runs OpenBao or Vault across three zones, and initializes, unseals, configures and backs it up.
minor_changes:
  - "With ``secrets_backend: site``, a site keeps its secrets in its own Vault, with a copy in files for disaster recovery."
  - A role in ``postgresql_roles`` accepts ``admin_of``, the groups that it may grant to others.
