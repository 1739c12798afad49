---
groups:
  - name: holdfast/velero/slow
    interval: 1m
    rules:
      # Velero resets the status when it restarts.
      - alert: VeleroBackupFailed
        expr: min by (schedule) (velero_backup_last_status{namespace="velero", schedule!=""}) == 0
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
