---
argument_specs:
  main:
    short_description: Run OpenBao or Vault across three zones
    version_added: 1.0.0
    description: The variables of defaults/main.yml, with their types.
    options:
      vault_members:
        description: Hosts of the cluster, each with `name`, `address`, `zone` and `fqdn`. Defaults to the group `vault`.
        type: list
        elements: dict
      vault_product:
        description: 'The server: openbao, or vault for HashiCorp''s. It cannot change once a member is installed.'
        type: str
        choices:
          - openbao
          - vault
        default: openbao
      vault_version:
        description: Version or series to install, quoted, such as "2.6". If empty, the newest. A member keeps its version
          until an upgrade.
        type: str
        default: ''
      vault_repository:
        description: 'The apt repository for hosts that have no other source for the package: `uris`, `suites`, `components`,
          `key` (armored, or its URL) and the key''s `fingerprint`. An empty mapping turns it off. With `vault_product: vault`,
          replace it with HashiCorp''s.'
        type: dict
        default:
          uris: https://pkgs.openbao.org/deb/
          suites: stable
          components: main
          key: https://openbao.org/assets/openbao-gpg-pub-20240618.asc
          fingerprint: 66D15FDD87287219C8E15478D200CD702853E6D0
      vault_unseal:
        description: 'How a member is unsealed after a start: by a Holdfast `run`, by `transit` from another Vault, or by
          a `static` key on its host (OpenBao only). It cannot change after the cluster is bootstrapped.'
        type: str
        choices:
          - run
          - transit
          - static
        default: run
      vault_transit:
        description: 'For `vault_unseal: transit`, the other Vault''s `url`, the transit `key`, a periodic `token`, and optionally
          its `mount` and its `ca` as PEM.'
        type: dict
        default: {}
      vault_raft_multiplier:
        description: Factor that scales the Raft timeouts, from 1 (fastest) to 10. Raise it for slow links between zones.
        type: raw
        default: 1
      vault_settings:
        description: Additional server configuration, as a mapping. Settings that the cluster depends on are rejected.
        type: dict
        default: {}
      vault_policies:
        description: ACL policies by name. Each is a mapping of paths to capabilities, or a string in HCL.
        type: dict
        default: {}
      vault_mounts:
        description: Secrets engines by path, each with a `type` (kv, pki or transit), and optionally `description`, `default_lease_ttl`,
          `max_lease_ttl`, `config`, `roles` and `keys`. A pki engine with `domains` gets an intermediate CA under the site's
          root.
        type: dict
        default: {}
      vault_auth:
        description: Auth methods by path, each with a `type` (jwt, kubernetes or oidc), its `config` and its `roles`, in
          the terms of the API.
        type: dict
        default: {}
      vault_approles:
        description: AppRoles by role ID, each with a `secret` (its secret ID), `policies`, and more API parameters in `settings`.
        type: dict
        default: {}
      vault_databases:
        description: Sources of temporary PostgreSQL users, by name. Each has the PostgreSQL `role` that the users act as,
          a `default_ttl` and a `max_ttl`.
        type: dict
        default: {}
      vault_backup_repositories:
        description: Backup repositories, each with `name`, `address`, `port`, `user`, `known_hosts` and `every` (the backup
          interval in seconds). An empty list disables backups. Defaults to the site's backup stores.
        type: list
        elements: dict
      vault_backup_calendar:
        description: Backup schedule, as a systemd.time(7) calendar expression.
        type: str
        default: hourly
      vault_backup_keep:
        description: Number of backups to keep for each period.
        type: dict
        default:
          hourly: 24
          daily: 7
          weekly: 4
          monthly: 12
      vault_restore_time:
        description: 'Backup to restore: a backup ID, or a time (the latest backup before it). An empty string selects the
          latest backup. `holdfast restore vault --to TIME` sets it.'
        type: str
        default: ''
      vault_remove_member:
        description: Member that the `remove` operation removes from the cluster, whether it is up or down; `holdfast remove
          HOST` sets it.
        type: str
        default: remove_host | default('')
      vault_rotation_phase:
        description: Phase that the `rotate` operation performs; playbooks/rotate.yml sets it.
        type: str
        choices:
          - added
          - verified
          - switched
          - drained
          - retired
        default: added
      vault_rotation_take_over:
        description: Whether to break the lock of a rotation whose controller is known to be dead; `holdfast rotate SECRET
          -e rotate_take_over=true` sets it.
        type: bool
        default: false
  verify:
    short_description: Check a Vault cluster
    description: Takes the variables of the main entry point. Read-only.
    options: {}
  backup:
    short_description: Back up a Vault cluster now
    description: Takes the variables of the main entry point. Runs the same backup as the timer on the members.
    options: {}
  prepare:
    short_description: Install and configure Vault without starting it
    description: Takes the variables of the main entry point. Afterwards, empty hosts can be restored.
    options: {}
  restore:
    short_description: Restore a Vault cluster from a backup
    description: Takes the variables of the main entry point. The previous state is saved to a file.
    options: {}
  rotate:
    short_description: Rotate the secrets of a Vault cluster
    description: Takes the variables of the main entry point. Safe to rerun.
    options: {}
  upgrade:
    short_description: Upgrade the Vault members
    description: Takes the variables of the main entry point. Takes a backup, then upgrades one member at a time, the active
      one last.
    options: {}
  remove:
    short_description: Remove a member from a Vault cluster
    description: Takes the variables of the main entry point. The member may be dead or no longer in the inventory.
    options: {}
  drill:
    short_description: Test the latest backup of a Vault cluster
    description: Takes the variables of the main entry point. Restores to a temporary server on one member, and removes it.
    options: {}
