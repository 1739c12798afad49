---
# Members
# -------
# Hosts of the cluster, each with `name`, `address`, `zone` and `fqdn`.
vault_members: "{{ lookup('holdfast.platform.hosts', 'vault') }}"

# Software
# --------
# The server: openbao, or vault for HashiCorp's. It cannot change once a member is installed.
vault_product: openbao

# Version or series to install, quoted, such as "2.6". If empty, the newest. A member keeps its version until an upgrade.
vault_version: ""

# The apt repository for hosts that have no other source for the package: `uris`, `suites`, `components`, `key` (armored, or its URL) and the key's
# `fingerprint`. An empty mapping turns it off. With `vault_product: vault`, replace it with HashiCorp's.
vault_repository:
  uris: https://pkgs.openbao.org/deb/
  suites: stable
  components: main
  key: https://openbao.org/assets/openbao-gpg-pub-20240618.asc
  fingerprint: 66D15FDD87287219C8E15478D200CD702853E6D0

# Seal
# ----
# How a member is unsealed after a start: by a Holdfast `run`, by `transit` from another Vault, or by a `static` key on its host (OpenBao only).
# It cannot change after the cluster is bootstrapped.
vault_unseal: run

# For `vault_unseal: transit`, the other Vault's `url`, the transit `key`, a periodic `token`, and optionally its `mount` and its `ca` as PEM.
vault_transit: {}

# Settings
# --------
# Factor that scales the Raft timeouts, from 1 (fastest) to 10. Raise it for slow links between zones.
vault_raft_multiplier: 1

# Additional server configuration, as a mapping. Settings that the cluster depends on are rejected.
vault_settings: {}

# Vault objects
# -------------
# ACL policies by name. Each is a mapping of paths to capabilities, or a string in HCL.
vault_policies: {}

# Secrets engines by path, each with a `type` (kv, pki or transit), and optionally `description`, `default_lease_ttl`, `max_lease_ttl`, `config`,
# `roles` and `keys`. A pki engine with `domains` gets an intermediate CA under the site's root.
vault_mounts: {}

# Auth methods by path, each with a `type` (jwt, kubernetes or oidc), its `config` and its `roles`, in the terms of the API.
vault_auth: {}

# AppRoles by role ID, each with a `secret` (its secret ID), `policies`, and more API parameters in `settings`.
vault_approles: {}

# Sources of temporary PostgreSQL users, by name. Each has the PostgreSQL `role` that the users act as, a `default_ttl` and a `max_ttl`.
vault_databases: {}

# Backup
# ------
# Backup repositories, each with `name`, `address`, `port`, `user`, `known_hosts` and `every` (the backup interval in seconds).
# An empty list disables backups.
vault_backup_repositories: "{{ lookup('holdfast.platform.backup_repositories', 'vault') }}"

# Backup schedule, as a systemd.time(7) calendar expression.
vault_backup_calendar: hourly

# Number of backups to keep for each period.
vault_backup_keep: {hourly: 24, daily: 7, weekly: 4, monthly: 12}

# Restore
# -------
# Backup to restore: a backup ID, or a time (the latest backup before it). An empty string selects the latest backup.
# `holdfast restore vault --to TIME` sets it.
vault_restore_time: ""

# Removal
# -------
# Member that the `remove` operation removes from the cluster, whether it is up or down; `holdfast remove HOST` sets it.
vault_remove_member: "{{ remove_host | default('') }}"

# Rotation
# --------
# Phase that the `rotate` operation performs; playbooks/rotate.yml sets it.
vault_rotation_phase: "{{ rotation_phase | default('added') }}"

# Whether to break the lock of a rotation whose controller is known to be dead; `holdfast rotate SECRET -e rotate_take_over=true` sets it.
vault_rotation_take_over: "{{ rotate_take_over | default(false) }}"
