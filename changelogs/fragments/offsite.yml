---
major_changes:
  - Off-site backups - with ``site_offsite``, every service also backs up to an S3 bucket. ``holdfast backup rollback`` recovers deleted backups there.
  - Disaster recovery - ``holdfast restore --all`` rebuilds a site on empty hosts from its backups, and reports the RTO and the RPO.
minor_changes:
  - Services can have a ``prepare`` operation, which installs and configures them without starting them.
  - The alert ``OffsiteBackupTooOld`` and ``holdfast status`` show the age of the newest off-site backup.
