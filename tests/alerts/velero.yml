---
rule_files: [../../roles/velero/meta/alerts.yml]
evaluation_interval: 1m
tests:
  # A failed manual backup has no schedule, and makes no alert.
  - interval: 1m
    input_series:
      - {series: 'velero_backup_last_status{namespace="velero", schedule="default"}', values: 1x4 0x5}
      - {series: 'velero_backup_last_status{namespace="velero", schedule="offsite"}', values: 1x10}
      - {series: 'velero_backup_last_status{namespace="velero"}', values: 0x10}
    alert_rule_test:
      - {eval_time: 4m, alertname: VeleroBackupFailed, exp_alerts: []}
      - eval_time: 6m
        alertname: VeleroBackupFailed
        exp_alerts:
          - exp_labels: {severity: warning, service: velero, schedule: default}
            exp_annotations:
              summary: The last backup of Velero's schedule default failed
              runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#velerobackupfailed

  # One schedule never completes a backup. The other completes one, and then Velero disappears.
  - interval: 1h
    input_series:
      - {series: 'velero_backup_attempt_total{job="kubernetes_apps/pods", namespace="velero", schedule="offsite"}', values: 0x30}
      - {series: 'velero_backup_attempt_total{job="kubernetes_apps/pods", namespace="velero", schedule="default"}', values: 1x30}
      - {series: 'velero_backup_last_successful_timestamp{namespace="velero", schedule="default"}', values: 0x30}
    alert_rule_test:
      - {eval_time: 25h, alertname: VeleroBackupTooOld, exp_alerts: []}
      - eval_time: 27h
        alertname: VeleroBackupTooOld
        exp_alerts:
          - &offsite
            exp_labels: {severity: critical, service: velero, schedule: offsite}
            exp_annotations:
              summary: Velero's schedule offsite has completed no backup for more than a day
              runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#velerobackuptooold
      - eval_time: 52h
        alertname: VeleroBackupTooOld
        exp_alerts:
          - *offsite
          - exp_labels: {severity: critical, service: velero, schedule: default}
            exp_annotations:
              summary: Velero's schedule default has completed no backup for more than a day
              runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#velerobackuptooold

  - interval: 1m
    input_series:
      - {series: 'velero_backup_attempt_total{job="kubernetes_apps/pods", namespace="velero", schedule="default"}', values: 1x9 stale}
    alert_rule_test:
      - {eval_time: 39m, alertname: MetricsMissing, exp_alerts: []}
      - eval_time: 41m
        alertname: MetricsMissing
        exp_alerts:
          - exp_labels: {severity: warning, service: velero, job: kubernetes_apps/pods, namespace: velero}
            exp_annotations:
              summary: Velero is down, has no schedule, or its metrics are missing
              runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#metricsmissing
