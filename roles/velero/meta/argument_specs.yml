---
argument_specs:
  main:
    short_description: Schedule the backups of a cluster's volumes
    version_added: 1.0.0
    description: The variables of defaults/main.yml, with their types.
    options:
      velero_hours:
        description: The hours of each day, in UTC, at which a backup starts.
        type: list
        elements: raw
        default:
          - 2
      velero_keep:
        description: How long a backup is kept.
        type: raw
        default: 30d
      velero_offsite:
        description: Whether the volumes are also backed up to `site_offsite`, which the restore of a whole site needs. Files
          are encrypted, but pod specifications are not.
        type: bool
        default: false
      velero_offsite_checksum:
        description: The checksum that Velero sends with its uploads to `site_offsite`. Amazon S3 needs one with object lock. Empty for a provider that
          rejects it.
        type: str
        choices: ["", CRC32, CRC32C, SHA1, SHA256]
        default: CRC32
      velero_timeout:
        description: How long one backup, or the restore of one volume, may take.
        type: raw
        default: 4h
      velero_restore_time:
        description: The backup to restore, by name or as the latest before a time. Empty for the latest.
        type: raw
        default: ''
      velero_restore_namespaces:
        description: Restore only the claims of these namespaces.
        type: list
        elements: str
        default: []
      velero_restore_repository:
        description: 'Restore only from this repository: `default` or `offsite`. The restore of a whole site uses `offsite`.'
        type: str
        default: ''
  verify:
    short_description: Check the storage locations and the latest backups
    description: Takes the variables of the main entry point. Read-only.
    options: {}
  backup:
    short_description: Take a backup in each repository now
    description: Takes the variables of the main entry point.
    options: {}
  restore:
    short_description: Restore claims into new volumes
    description: Takes the variables of the main entry point. Stops the pods that use the claims, and keeps the previous volumes.
    options: {}
  drill:
    short_description: Test the latest backup in each repository
    description: Takes the variables of the main entry point. Restores into a temporary namespace, and deletes it.
    options: {}
