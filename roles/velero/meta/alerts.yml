---
groups:
  - name: holdfast/velero/slow
    interval: 1m
    rules:
      # A failure counter rose after the last success. The subquery sees that for up to two minutes. Velero resets velero_backup_last_status every minute.
      - alert: VeleroBackupFailed
        expr: |
          max by (schedule) (max_over_time(timestamp(
            changes(velero_backup_failure_total{namespace="velero", schedule!=""}[2m]) > 0
            or changes(velero_backup_partial_failure_total{namespace="velero", schedule!=""}[2m]) > 0
            or changes(velero_backup_validation_failure_total{namespace="velero", schedule!=""}[2m]) > 0
          )[30h:30s])) - 60
          > on (schedule) max by (schedule) (
            velero_backup_last_successful_timestamp{namespace="velero"} or 0 * velero_backup_attempt_total{namespace="velero"}
          )
        labels: {severity: warning, service: velero}
        annotations:
          summary: "The last backup of Velero's schedule {{ $labels.schedule }} failed"
          runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#velerobackupfailed

      # Two daily backups in a row are missing, or the first one. A schedule without any has no timestamp.
      - alert: VeleroBackupTooOld
        expr: |
          group by (schedule) (last_over_time(velero_backup_attempt_total{namespace="velero", schedule!=""}[1d]))
          unless on (schedule) (time() - last_over_time(velero_backup_last_successful_timestamp{namespace="velero"}[1d]) < 25 * 3600)
        for: 26h
        labels: {severity: critical, service: velero}
        annotations:
          summary: "Velero's schedule {{ $labels.schedule }} has completed no backup for more than a day"
          runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#velerobackuptooold

      - alert: MetricsMissing
        expr: absent(velero_backup_attempt_total{job="kubernetes_apps/pods", namespace="velero", schedule!=""})
        for: 30m
        labels: {severity: warning, service: velero}
        annotations:
          summary: Velero is down, has no schedule, or its metrics are missing
          runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#metricsmissing
