---
argument_specs:
  main:
    short_description: Deploy a backup store for other hosts
    description: The variables in defaults/main.yml, with their types.
    options:
      backup_store_accounts:
        description: Accounts, each with service, user and keys (public keys). Defaults to one for each service in the inventory
          that has backups.
        type: list
        elements: dict
        no_log: false
      backup_store_quota:
        description: Disk quota of each account, in bytes or with K, M, G or T. It can be increased later, but never shrinks.
        type: bytes
        default: 20G
      backup_store_quotas:
        description: Per-service overrides of the disk quota, by service name.
        type: dict
        default: {}
      backup_store_reserve:
        description: Whether to preallocate an account's space when it is created. Otherwise the quotas can overcommit the
          disk.
        type: bool
        default: true
      backup_store_keep_deleted:
        description: Days to retain the files that an account deletes, out of that account's reach; 0 disables retention.
          When an account is nearly full, the oldest are purged after two days.
        type: int
        default: 7
      backup_store_port:
        description: Port of the SFTP server, which is separate from the host's SSH server.
        type: int
        default: 2222
      backup_store_host_key:
        description: SSH host key that identifies the backup stores to clients. All stores of a site share it.
        type: str
        no_log: true
        default: lookup('holdfast.platform.secret', 'backup_store/host_key')
      backup_store_rotation_phase:
        description: Phase that the rotate entry point runs. Set by playbooks/rotate.yml.
        type: str
        choices:
          - added
          - verified
          - switched
          - drained
          - retired
        default: added
      backup_store_rotation_take_over:
        description: Whether to break the rotation lock of a controller that is known to be dead. Set by holdfast rotate SECRET
          -e rotate_take_over=true.
        type: bool
        default: false
  verify:
    short_description: Check a backup store
    description: Read-only. Uses the variables of the main entry point.
    options: {}
  rotate:
    short_description: Rotate the keys of a backup store
    description: Uses the variables of the main entry point. Safe to rerun.
    options: {}
