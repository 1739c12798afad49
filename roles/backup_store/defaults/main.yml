---
# Accounts
# --------
# Accounts, each with `service`, `user` and `keys` (public keys). Defaults to one for each service in the inventory that has backups.
backup_store_accounts: "{{ lookup('holdfast.platform.backup_accounts') }}"

# Disk quota of each account, in bytes or with K, M, G or T. It can be increased later, but never shrinks.
backup_store_quota: 20G

# Per-service overrides of the disk quota, by service name.
backup_store_quotas: {}

# Whether to preallocate an account's space when it is created. Otherwise the quotas can overcommit the disk.
backup_store_reserve: true

# Days to retain the files that an account deletes, out of that account's reach; 0 disables retention. When an account is nearly full, the oldest are
# purged after two days.
backup_store_keep_deleted: 7

# SSH server
# ----------
# Port of the SFTP server, which is separate from the host's SSH server.
backup_store_port: "{{ lookup('holdfast.platform.port', 'backup_store', 'sftp') }}"

# SSH host key that identifies the backup stores to clients. All stores of a site share it.
backup_store_host_key: "{{ lookup('holdfast.platform.secret', 'backup_store/host_key') }}"

# Rotation
# --------
# Phase that the `rotate` entry point runs. Set by playbooks/rotate.yml.
backup_store_rotation_phase: "{{ rotation_phase | default('added') }}"

# Whether to break the rotation lock of a controller that is known to be dead. Set by `holdfast rotate SECRET -e rotate_take_over=true`.
backup_store_rotation_take_over: "{{ rotate_take_over | default(false) }}"
