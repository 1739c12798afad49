---
# Service descriptor for the backup stores.
tier: ops
kind: replicated
after: [base]
ports:
  sftp: {number: 2222}
flows:
  # Members of every service that has backups, and empty data hosts as restore targets.
  - {from: [backups, tier/data], to: sftp}
secrets:
  host_key: {kind: ssh_key, rotation: dual}
types:
  backup_store_quota: {type: size, unit: B, min: 1MiB}
  backup_store_keep_deleted: {type: duration, unit: d}
units: [holdfast-backup-store.service]
operations: [main, verify, rotate]
last: [rotate]    # servers accept a new secret before their clients use it
