---
groups:
  - name: prometheus
    rules:
      # Always fires. If its notifications stop, alert delivery is broken.
      - alert: Watchdog
        expr: vector(1)
        labels: {severity: none}
        annotations:
          summary: Alert delivery is working
          runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#watchdog

      # HostDown covers hosts that are down.
      - alert: MemberDown
        expr: up{job!~"node_exporter|probe|.*/pods"} == 0 unless on (host) up{job="node_exporter"} == 0
        for: 2m
        labels: {severity: critical, service: '{{ reReplaceAll "/.*" "" $labels.job }}'}
        annotations:
          summary: "{{ $labels.job }} on {{ $labels.host }} has not responded for 2 minutes"
          runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#memberdown

      - alert: ProcessCrashLooping
        expr: changes(process_start_time_seconds[30m]) > 3 and changes(process_start_time_seconds[10m]) > 0
        labels: {severity: warning, service: '{{ reReplaceAll "/.*" "" $labels.job }}'}
        annotations:
          summary: "{{ $labels.job }} on {{ $labels.host }} has restarted {{ $value }} times in 30 minutes"
          runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#processcrashlooping

      # These metrics come from the controller and are the same on all servers.
      - alert: RotationStuck
        expr: time() - max by (secret) (holdfast_rotation_started_timestamp_seconds) > 2 * 3600
        labels: {severity: warning, service: '{{ reReplaceAll "/.*" "" $labels.secret }}'}
        annotations:
          summary: "The rotation of {{ $labels.secret }} started {{ $value | humanizeDuration }} ago and has not finished"
          runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#rotationstuck

      - alert: SecretRotationOverdue
        expr: time() - max by (secret) (holdfast_secret_due_seconds) > 7 * 24 * 3600
        labels: {severity: warning, service: '{{ reReplaceAll "/.*" "" $labels.secret }}'}
        annotations:
          summary: "The rotation of {{ $labels.secret }} is overdue by {{ $value | humanizeDuration }}"
          runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#secretrotationoverdue

      - alert: BackupRestoreUntested
        expr: time() - max by (service) (holdfast_restore_tested_timestamp_seconds) > 35 * 24 * 3600
        labels: {severity: warning}
        annotations:
          summary: "Backups of {{ $labels.service }} have had no restore test for {{ $value | humanizeDuration }}: they may not be restorable"
          runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#backuprestoreuntested

      # Also fires when the members' hosts are down, which suppresses MemberDown.
      - alert: ServiceDown
        expr: max by (job) (up{job!~"node_exporter|probe|collector|.*/pods"}) == 0 and count by (job) (up{host!=""}) > 1
        for: 2m
        labels: {severity: critical, service: '{{ reReplaceAll "/.*" "" $labels.job }}'}
        annotations:
          summary: "No member of {{ $labels.job }} responds"
          runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#servicedown

      # The latest successful backup in each store, from any host. A failed attempt counts as no backup, so `for` tolerates one failure.
      # Not in the backup_store role: a site with only external repositories does not have that service. Earlier releases report no interval.
      - alert: BackupTooOld
        expr: >-
          time() - max by (service, repository) (holdfast_backup_success
          * (holdfast_backup_time_seconds + (holdfast_backup_interval_seconds or holdfast_backup_time_seconds * 0 + 3600))) > 3600
        for: 90m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.repository }} has had no new backup of {{ $labels.service }} for hours"
          runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#backuptooold

  - name: holdfast/prometheus/slow
    interval: 1m
    rules:
      # The host that made the last backup may be down. Another host then makes the next one.
      - alert: BackupMetricsMissing
        expr: >-
          group by (service) (last_over_time(holdfast_backup_time_seconds[2d]) or last_over_time(holdfast_backup_finished_timestamp_seconds[2d]))
          unless group by (service) (holdfast_backup_time_seconds or holdfast_backup_finished_timestamp_seconds or holdfast_standby == 1)
        for: 2h
        labels: {severity: warning}
        annotations:
          summary: "No host reports backup metrics for {{ $labels.service }} anymore"
          runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#backupmetricsmissing

      # The first line is for scheduled backups, the second for continuous archives. Both outlast their metric by a day.
      - alert: OffsiteBackupTooOld
        expr: >-
          (time() - max by (service) (last_over_time(holdfast_backup_last_success_timestamp_seconds{repository="offsite"}[1d]))
          > 2 * max by (service) (last_over_time(holdfast_backup_interval_seconds{repository="offsite"}[1d]))
          or time() - max by (service) (last_over_time(holdfast_offsite_synced_timestamp_seconds[1d])) > 300)
          unless on (service) holdfast_standby == 1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "The newest off-site backup of {{ $labels.service }} is {{ $value | humanizeDuration }} old"
          runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#offsitebackuptooold

      # Also for a service that was never refreshed.
      - alert: StandbyRefreshOverdue
        expr: >-
          group by (service) (holdfast_backup_time_seconds{service=~"consul|rabbitmq|redis"}
          or last_over_time(holdfast_standby_restored_timestamp_seconds[1d]))
          and on () holdfast_standby == 1
          unless on (service) time() - holdfast_standby_restored_timestamp_seconds < 3 * 3600
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "The standby has no data of {{ $labels.service }} from the last three hours"
          runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#standbyrefreshoverdue

      - alert: RuleEvaluationFailing
        expr: sum by (host, zone, rule_group) (increase(prometheus_rule_evaluation_failures_total[5m])) > 0
        for: 5m
        labels: {severity: warning, service: prometheus}
        annotations:
          summary: "Prometheus on {{ $labels.host }} cannot evaluate the rules in {{ $labels.rule_group }}"
          runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#ruleevaluationfailing

      - alert: ConfigReloadFailed
        expr: prometheus_config_last_reload_successful == 0
        for: 5m
        labels: {severity: warning, service: prometheus}
        annotations:
          summary: "{{ $labels.job }} on {{ $labels.host }} could not reload its configuration"
          runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#configreloadfailed

      - alert: PrometheusStorageFailing
        expr: >-
          sum by (host, zone) (increase(prometheus_tsdb_wal_writes_failed_total[15m])) > 0
          or sum by (host, zone) (increase(prometheus_tsdb_compactions_failed_total[15m])) > 0
        labels: {severity: warning, service: prometheus}
        annotations:
          summary: "Prometheus on {{ $labels.host }} cannot write its data"
          runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#prometheusstoragefailing

      # Samples are queued for an endpoint that is down, or the endpoint rejects them. The timestamp is absent until the first success.
      - alert: RemoteWriteFailing
        expr: >-
          max by (host, zone, remote_name) (prometheus_remote_storage_samples_pending) > 0 unless on (host, remote_name) (
            time() - prometheus_remote_storage_queue_highest_sent_timestamp_seconds < 300
          )
          or sum by (host, zone, remote_name) (increase(prometheus_remote_storage_samples_failed_total[5m])) > 0
        for: 10m
        labels: {severity: warning, service: prometheus}
        annotations:
          summary: "Prometheus on {{ $labels.host }} cannot send samples to the remote storage {{ $labels.remote_name }}"
          runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#remotewritefailing
