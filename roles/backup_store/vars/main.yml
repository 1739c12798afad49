---
# Package and unit names on the supported distributions.
__backup_store_packages: [openssh-server, openssh-client, e2fsprogs]
__backup_store_ssh_version: "{{ __backup_store_installed.versions['openssh-server'] | default('9.8') | regex_search('[0-9]+[.][0-9]+') }}"
__backup_store_unit: holdfast-backup-store.service
__backup_store_accounts_unit: holdfast-backup-accounts.service
__backup_store_kept_timer: holdfast-backup-kept.timer
__backup_store_units: ["{{ __backup_store_unit }}", "{{ __backup_store_accounts_unit }}", "{{ __backup_store_kept_timer }}"]
__backup_store_self: "{{ lookup('holdfast.platform.hosts', 'backup_store') | selectattr('name', 'equalto', inventory_hostname) | first }}"

# Files with non-default settings, and each account's public keys, which sshd reads at every login.
__backup_store_files:
  /etc/holdfast/backup-store/accounts.json: {unit: "{{ __backup_store_accounts_unit }}"}
  /etc/holdfast/backup-store/host_key: {mode: "0600", effect: reload}
  /etc/holdfast/backup-store/keys/*: {effect: none}
  /etc/systemd/system/holdfast-backup-accounts.service: {unit: "{{ __backup_store_accounts_unit }}"}
  /etc/systemd/system/holdfast-backup-kept.*: {unit: "{{ __backup_store_kept_timer }}"}
  /usr/local/lib/holdfast/backup-kept: {mode: "0755", effect: none}
  /usr/local/lib/holdfast/backup-store: {mode: "0755", unit: "{{ __backup_store_accounts_unit }}"}
__backup_store_keys: >-
  {{ dict(backup_store_accounts | map(attribute='user') | zip(backup_store_accounts))
  | holdfast.platform.authorized_keys('/etc/holdfast/backup-store/keys') }}

# Quotas by service.
__backup_store_service_quotas: >-
  {{ dict(backup_store_accounts | map(attribute='service') | product([backup_store_quota])) | combine(backup_store_quotas) }}

__backup_store_checks:
  - argv: [ssh-keyscan, -T, "5", -t, ed25519, -p, "{{ backup_store_port | string }}", "{{ __backup_store_self.address }}"]
    expect: "{{ backup_store_host_key | holdfast.platform.ssh_public_key | regex_escape }}"
    failure_message: the SFTP server does not respond with its host key
  - {argv: [/usr/local/lib/holdfast/backup-store, check], expect: ^every account, failure_message: an account does not match the configuration}

# The keys whose rotation is in the current phase.
__backup_store_rotating: "{{ lookup('holdfast.platform.backup_rotation', backup_store_rotation_phase, 'backup_store').secrets }}"

# Images, on any backup store, whose data loss the operator has confirmed in a list or a comma-separated string.
__backup_store_confirmed_images: >-
  {{ [site_confirm_data_loss | default([]), site_give_up | default([])] | flatten | join(',') | split(',') | map('trim') | select('match', 'image/') | list }}
