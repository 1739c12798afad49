---
title: Backups
panels:
  - title: Age of the latest backup
    description: By service and backup store. A line that keeps rising means that the service has no new backups.
    unit: seconds
    query: >-
      time() - (
        max_over_time(max by (service, repository) (holdfast_backup_time_seconds and holdfast_backup_success == 1)[1d:10m])
        or max by (service, repository) (label_replace(holdfast_backup_finished_timestamp_seconds, "repository", "$1", "store", "(.+)"))
      )
    site: true
