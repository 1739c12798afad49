---
# Small quotas and no preallocation, because the backup stores of all labs share one disk.
backup_store_quota: 1G
backup_store_reserve: false
