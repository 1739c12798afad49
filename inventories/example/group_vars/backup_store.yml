---
# Sized for seven days of full backups every six hours and three months of weekly backups, compressed.
backup_store_quota: 50G
backup_store_quotas: {postgresql: 4T}
