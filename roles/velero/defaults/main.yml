---
# Backups
# -------
# The hours of each day, in UTC, at which a backup starts.
velero_hours: [2]

# How long a backup is kept.
velero_keep: 30d

# Whether the volumes are also backed up to `site_offsite`, which the restore of a whole site needs. Files are encrypted, but pod specifications are not.
velero_offsite: false

# The checksum that Velero sends with its uploads to `site_offsite`. Amazon S3 needs one with object lock. Empty for a provider that rejects it.
velero_offsite_checksum: CRC32

# How long one backup, or the restore of one volume, may take.
velero_timeout: 4h

# Restore
# -------
# The backup to restore, by name or as the latest before a time. Empty for the latest.
velero_restore_time: ""

# Restore only the claims of these namespaces.
velero_restore_namespaces: []

# Restore only from this repository: `default` or `offsite`. The restore of a whole site uses `offsite`.
velero_restore_repository: ""
