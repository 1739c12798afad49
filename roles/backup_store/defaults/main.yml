---
# Accounts
# --------
# Accounts, one for each service of the inventory that makes backups: `service`, `user` and `keys` (public keys) each.
backup_store_accounts: "{{ lookup('holdfast.platform.backup_accounts') }}"

# Disk space of an account, in bytes or with K, M, G or T; and of single services. It can grow later, and never shrinks.
backup_store_quota: 20G
backup_store_quotas: {}

# Whether the space is taken when the account is made. Without it several accounts may be promised the same space.
backup_store_reserve: true

# Days that a store holds on to what an account deletes, out of the account's reach; 0 for not at all. An account that is nearly full
# gives up the oldest of it after two days.
backup_store_keep_deleted: 7

# SSH server
# ----------
# Port of the SFTP server; the host's own SSH server is another one.
backup_store_port: "{{ lookup('holdfast.platform.port', 'backup_store', 'sftp') }}"

# Key by which clients know the stores; all stores of a site have the same.
backup_store_host_key: "{{ lookup('holdfast.platform.secret', 'backup_store/host_key') }}"

# Rotation
# --------
# Phase that the verb `rotate` carries out; playbooks/rotate.yml sets it.
backup_store_rotation_phase: "{{ rotation_phase | default('added') }}"

# Whether the controller that is at work on one is known to be dead; `holdfast rotate SECRET -e rotate_take_over=true` sets it.
backup_store_rotation_take_over: "{{ rotate_take_over | default(false) }}"
