---
rule_files: [../../roles/velero/meta/alerts.yml]
evaluation_interval: 5m
tests:
  # One schedule fails until a later success, and the other before any. A manual backup has no schedule, and makes no alert.
  - interval: 30s
    input_series:
      - {series: 'velero_backup_partial_failure_total{namespace="velero", schedule="default"}', values: 0x9 1x60}
      - {series: 'velero_backup_last_successful_timestamp{namespace="velero", schedule="default"}', values: 100x39 1200x30}
      - {series: 'velero_backup_failure_total{namespace="velero", schedule="offsite"}', values: 0x43 1x26}
      - {series: 'velero_backup_attempt_total{namespace="velero", schedule="offsite"}', values: 0x43 1x26}
      - {series: 'velero_backup_failure_total{namespace="velero"}', values: 0x9 1x60}
      - {series: 'velero_backup_attempt_total{namespace="velero"}', values: 0x9 1x60}
    alert_rule_test:
      - {eval_time: 4m, alertname: VeleroBackupFailed, exp_alerts: []}
      - {eval_time: 21m, alertname: VeleroBackupFailed, exp_alerts: []}
      - eval_time: 30m
        alertname: VeleroBackupFailed
        exp_alerts:
          - exp_labels: {severity: warning, service: velero, schedule: offsite}
            exp_annotations:
              summary: The last backup of Velero's schedule offsite failed
              runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#velerobackupfailed
      - eval_time: 19m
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
