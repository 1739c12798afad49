---
rule_files: [../../roles/prometheus/meta/alerts.yml]
evaluation_interval: 1m
tests:
  - interval: 1m
    input_series:
      - {series: 'up{job="redis", host="data-a1"}', values: 1 0x5}
      - {series: 'up{job="redis", host="data-b1"}', values: 1x6}
      - {series: 'up{job="node_exporter", host="data-a1"}', values: 1x6}
      - {series: 'up{job="redis", host="data-c1"}', values: 0x6}      # its host is down too, which another alert covers
      - {series: 'up{job="node_exporter", host="data-c1"}', values: 0x6}
    alert_rule_test:
      - {eval_time: 2m, alertname: MemberDown, exp_alerts: []}
      - eval_time: 3m
        alertname: MemberDown
        exp_alerts:
          - exp_labels: {severity: critical, service: redis, job: redis, host: data-a1}
            exp_annotations:
              summary: redis on data-a1 has not responded for 2 minutes
              runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#memberdown
      - eval_time: 0m
        alertname: Watchdog
        exp_alerts:
          - exp_labels: {severity: none}
            exp_annotations:
              summary: Alert delivery is working
              runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#watchdog

  - interval: 1m
    input_series:
      - {series: 'process_start_time_seconds{job="postgresql/patroni", host="data-a1"}', values: 1x9 2x9 3 4 5x30}
      - {series: 'process_start_time_seconds{job="etcd", host="data-a1"}', values: 1x9 2x40}
    alert_rule_test:
      - {eval_time: 20m, alertname: ProcessCrashLooping, exp_alerts: []}
      - {eval_time: 35m, alertname: ProcessCrashLooping, exp_alerts: []}
      - eval_time: 25m
        alertname: ProcessCrashLooping
        exp_alerts:
          - exp_labels: {severity: warning, service: postgresql, job: postgresql/patroni, host: data-a1}
            exp_annotations:
              summary: postgresql/patroni on data-a1 has restarted 4 times in 30 minutes
              runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#processcrashlooping

  # Both servers have the controller's metrics, and one may be out of date.
  - interval: 1h
    input_series:
      - {series: 'holdfast_rotation_started_timestamp_seconds{secret="redis/admin", host="watch-a1"}', values: 0x5}
      - {series: 'holdfast_rotation_started_timestamp_seconds{secret="redis/admin", host="watch-b1"}', values: 0x5}
      - {series: 'holdfast_secret_due_seconds{secret="kubernetes/encryption", host="watch-a1"}', values: -601200x5}      # an hour less than 7 days ago
      - {series: 'holdfast_secret_due_seconds{secret="kubernetes/service_account", host="watch-a1"}', values: -601200x5}
      - {series: 'holdfast_secret_due_seconds{secret="kubernetes/service_account", host="watch-b1"}', values: 9999999x5}
      - {series: 'holdfast_restore_tested_timestamp_seconds{service="postgresql", host="watch-a1"}', values: -9999999x5}
      - {series: 'holdfast_restore_tested_timestamp_seconds{service="postgresql", host="watch-b1"}', values: -3020400x5}      # an hour less than 35 days ago
    alert_rule_test:
      - {eval_time: 2h, alertname: RotationStuck, exp_alerts: []}
      - eval_time: 3h
        alertname: RotationStuck
        exp_alerts:
          - exp_labels: {severity: warning, service: redis, secret: redis/admin}
            exp_annotations:
              summary: The rotation of redis/admin started 3h 0m 0s ago and has not finished
              runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#rotationstuck
      - {eval_time: 1h, alertname: SecretRotationOverdue, exp_alerts: []}
      - eval_time: 2h
        alertname: SecretRotationOverdue
        exp_alerts:
          - exp_labels: {severity: warning, service: kubernetes, secret: kubernetes/encryption}
            exp_annotations:
              summary: The rotation of kubernetes/encryption is overdue by 7d 1h 0m 0s
              runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#secretrotationoverdue
      - {eval_time: 1h, alertname: BackupRestoreUntested, exp_alerts: []}
      - eval_time: 2h
        alertname: BackupRestoreUntested
        exp_alerts:
          - exp_labels: {severity: warning, service: postgresql}
            exp_annotations:
              summary: "Backups of postgresql have had no restore test for 35d 1h 0m 0s: they may not be restorable"
              runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#backuprestoreuntested

  # Hourly backups fail from the fourth on. Then another member takes over and backs up to the other store.
  - interval: 5m
    input_series:
      - {series: 'holdfast_backup_time_seconds{service="redis", repository="backup-a1", host="data-a1"}',
         values: 0x11 3600x11 7200x11 10800x11 14400x11 18000x11}
      - {series: 'holdfast_backup_success{service="redis", repository="backup-a1", host="data-a1"}', values: 1x35 0x40}
      - {series: 'holdfast_backup_time_seconds{service="redis", repository="backup-b1", host="data-a1"}', values: 0x71}
      - {series: 'holdfast_backup_success{service="redis", repository="backup-b1", host="data-a1"}', values: 1x71}
      - {series: 'holdfast_backup_time_seconds{service="redis", repository="backup-b1", host="data-b1"}',
         values: 0x11 3600x11 7200x11 10800x11 14400x11 18000x11}
      - {series: 'holdfast_backup_success{service="redis", repository="backup-b1", host="data-b1"}', values: 1x71}
    alert_rule_test:
      - {eval_time: 4h, alertname: BackupTooOld, exp_alerts: []}
      - eval_time: 5h
        alertname: BackupTooOld
        exp_alerts:
          - exp_labels: {severity: critical, service: redis, repository: backup-a1}
            exp_annotations:
              summary: backup-a1 has had no new backup of redis for hours
              runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#backuptooold

  # A daily backup is not overdue after a few hours.
  - interval: 5m
    input_series:
      - {series: 'holdfast_backup_time_seconds{service="redis", repository="backup-a1", host="data-a1"}', values: 0x330}
      - {series: 'holdfast_backup_success{service="redis", repository="backup-a1", host="data-a1"}', values: 1x330}
      - {series: 'holdfast_backup_interval_seconds{service="redis", repository="backup-a1", host="data-a1"}', values: 86400x330}
    alert_rule_test:
      - {eval_time: 26h, alertname: BackupTooOld, exp_alerts: []}
      - eval_time: 27h
        alertname: BackupTooOld
        exp_alerts:
          - exp_labels: {severity: critical, service: redis, repository: backup-a1}
            exp_annotations:
              summary: backup-a1 has had no new backup of redis for hours
              runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#backuptooold

  # Redis misses its off-site backups from the second hour. PostgreSQL's uploader reports for ten minutes, and then no more.
  - interval: 5m
    input_series:
      - {series: 'holdfast_backup_last_success_timestamp_seconds{service="redis", repository="offsite", host="data-a1"}', values: 0x11 3600x36}
      - {series: 'holdfast_backup_interval_seconds{service="redis", repository="offsite", host="data-a1"}', values: 3600x48}
      - {series: 'holdfast_offsite_synced_timestamp_seconds{service="postgresql", host="data-a1"}', values: 0 300 600 stale}
    alert_rule_test:
      - {eval_time: 15m, alertname: OffsiteBackupTooOld, exp_alerts: []}
      - eval_time: 3h30m
        alertname: OffsiteBackupTooOld
        exp_alerts:
          - exp_labels: {severity: warning, service: redis}
            exp_annotations:
              summary: The newest off-site backup of redis is 2h 30m 0s old
              runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#offsitebackuptooold
          - exp_labels: {severity: warning, service: postgresql}
            exp_annotations:
              summary: The newest off-site backup of postgresql is 3h 20m 0s old
              runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#offsitebackuptooold

  # The last member goes down. A job with one member is left to MemberDown.
  - interval: 1m
    input_series:
      - {series: 'up{job="postgresql/patroni", host="a1"}', values: 0x10}
      - {series: 'up{job="postgresql/patroni", host="b1"}', values: 1x4 0x5}
      - {series: 'up{job="shop", host="a1"}', values: 0x10}
    alert_rule_test:
      - {eval_time: 6m, alertname: ServiceDown, exp_alerts: []}
      - eval_time: 7m
        alertname: ServiceDown
        exp_alerts:
          - exp_labels: {severity: critical, service: postgresql, job: postgresql/patroni}
            exp_annotations:
              summary: "No member of postgresql/patroni responds"
              runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#servicedown

  # The Redis backup metrics disappear. The etcd backup metrics move to another host.
  - interval: 1m
    input_series:
      - {series: 'holdfast_backup_time_seconds{service="redis", host="a1"}', values: 1x4 stale}
      - {series: 'holdfast_backup_time_seconds{service="etcd", host="a1"}', values: 1x4 stale}
      - {series: 'holdfast_backup_time_seconds{service="etcd", host="b1"}', values: _x60 1x80}
    alert_rule_test:
      - {eval_time: 2h, alertname: BackupMetricsMissing, exp_alerts: []}
      - eval_time: 130m
        alertname: BackupMetricsMissing
        exp_alerts:
          - exp_labels: {severity: warning, service: redis}
            exp_annotations:
              summary: "No host reports backup metrics for redis anymore"
              runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#backupmetricsmissing

  # Prometheus's own failures.
  - interval: 1m
    input_series:
      - {series: 'prometheus_rule_evaluation_failures_total{host="a1", rule_group="shop"}', values: 0x4 1+1x20}
      - {series: 'prometheus_config_last_reload_successful{job="prometheus", host="a1"}', values: 1x4 0x20}
      - {series: 'prometheus_tsdb_wal_writes_failed_total{host="a1"}', values: 0x25}
      - {series: 'prometheus_tsdb_compactions_failed_total{host="a1"}', values: 0x4 1x20}
    alert_rule_test:
      - {eval_time: 9m, alertname: RuleEvaluationFailing, exp_alerts: []}
      - eval_time: 10m
        alertname: RuleEvaluationFailing
        exp_alerts:
          - exp_labels: {severity: warning, service: prometheus, host: a1, rule_group: shop}
            exp_annotations:
              summary: "Prometheus on a1 cannot evaluate the rules in shop"
              runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#ruleevaluationfailing
      - {eval_time: 9m, alertname: ConfigReloadFailed, exp_alerts: []}
      - eval_time: 10m
        alertname: ConfigReloadFailed
        exp_alerts:
          - exp_labels: {severity: warning, service: prometheus, job: prometheus, host: a1}
            exp_annotations:
              summary: "prometheus on a1 could not reload its configuration"
              runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#configreloadfailed
      - {eval_time: 4m, alertname: PrometheusStorageFailing, exp_alerts: []}
      - eval_time: 6m
        alertname: PrometheusStorageFailing
        exp_alerts:
          - exp_labels: {severity: warning, service: prometheus, host: a1}
            exp_annotations:
              summary: "Prometheus on a1 cannot write its data"
              runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#prometheusstoragefailing

  # One endpoint has never been up, one rejects samples, one works, and one has nothing to receive.
  - interval: 1m
    input_series:
      - {series: 'prometheus_remote_storage_samples_pending{host="a1", remote_name="down"}', values: 500x20}
      - {series: 'prometheus_remote_storage_samples_failed_total{host="a1", remote_name="rejecting"}', values: 0x5 9+9x15}
      - {series: 'prometheus_remote_storage_queue_highest_sent_timestamp_seconds{host="a1", remote_name="working"}', values: 0+60x20}
      - {series: 'prometheus_remote_storage_samples_pending{host="a1", remote_name="working"}', values: 500x20}
      - {series: 'prometheus_remote_storage_queue_highest_sent_timestamp_seconds{host="a1", remote_name="idle"}', values: 0x20}
      - {series: 'prometheus_remote_storage_samples_pending{host="a1", remote_name="idle"}', values: 0x20}
    alert_rule_test:
      - {eval_time: 9m, alertname: RemoteWriteFailing, exp_alerts: []}
      - eval_time: 17m
        alertname: RemoteWriteFailing
        exp_alerts:
          - exp_labels: {severity: warning, service: prometheus, host: a1, remote_name: down}
            exp_annotations:
              summary: "Prometheus on a1 cannot send samples to the remote storage down"
              runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#remotewritefailing
          - exp_labels: {severity: warning, service: prometheus, host: a1, remote_name: rejecting}
            exp_annotations:
              summary: "Prometheus on a1 cannot send samples to the remote storage rejecting"
              runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#remotewritefailing

  # The site becomes the standby after 20 minutes. Redis is refreshed once, and Consul never.
  - interval: 5m
    input_series:
      - {series: 'holdfast_standby{service="postgresql", host="a1"}', values: 0x3 1x60}
      - {series: 'holdfast_offsite_synced_timestamp_seconds{service="postgresql", host="a1"}', values: 0+300x3 stale}
      - {series: 'holdfast_backup_finished_timestamp_seconds{service="postgresql", host="a1"}', values: 0x3 stale}
      - {series: 'holdfast_backup_time_seconds{service="consul", host="a1"}', values: 0x60}
      - {series: 'holdfast_backup_time_seconds{service="etcd", host="a1"}', values: 0x60}
      - {series: 'holdfast_standby_restored_timestamp_seconds{service="redis", host="a1"}', values: 0x60}
    alert_rule_test:
      - {eval_time: 4h, alertname: OffsiteBackupTooOld, exp_alerts: []}
      - {eval_time: 4h, alertname: BackupMetricsMissing, exp_alerts: []}
      - {eval_time: 19m, alertname: StandbyRefreshOverdue, exp_alerts: []}
      - eval_time: 1h
        alertname: StandbyRefreshOverdue
        exp_alerts:
          - &never_refreshed
            exp_labels: {severity: warning, service: consul}
            exp_annotations:
              summary: The standby has no data of consul from the last three hours
              runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#standbyrefreshoverdue
      - eval_time: 4h
        alertname: StandbyRefreshOverdue
        exp_alerts:
          - *never_refreshed
          - exp_labels: {severity: warning, service: redis}
            exp_annotations:
              summary: The standby has no data of redis from the last three hours
              runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#standbyrefreshoverdue
