---
major_changes:
  - The new service ``vault`` runs OpenBao or Vault across three zones, and initializes, unseals, configures and backs it up.
minor_changes:
  - A role in ``postgresql_roles`` accepts ``admin_of``, the groups that it may grant to others.
