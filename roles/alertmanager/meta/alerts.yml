---
groups:
  - name: alertmanager
    rules:
      - alert: AlertsUndelivered
        expr: sum by (host, zone, integration) (increase(alertmanager_notifications_failed_total[5m])) > 0
        for: 5m
        labels: {severity: critical, service: alertmanager}
        annotations:
          summary: "Alertmanager on {{ $labels.host }} cannot deliver notifications via {{ $labels.integration }}"
          runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#alertsundelivered

  - name: holdfast/alertmanager/slow
    interval: 1m
    rules:
      - alert: ConfigReloadFailed
        expr: alertmanager_config_last_reload_successful == 0
        for: 5m
        labels: {severity: warning, service: alertmanager}
        annotations:
          summary: "{{ $labels.job }} on {{ $labels.host }} could not reload its configuration"
          runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#configreloadfailed

      - alert: AlertmanagerClusterSplit
        expr: max by (host, zone) (alertmanager_cluster_members{job="alertmanager"}) < scalar(sum(up{job="alertmanager"}))
        for: 15m
        labels: {severity: warning, service: alertmanager}
        annotations:
          summary: "Alertmanager on {{ $labels.host }} does not see all running members: notifications may be duplicated"
          runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#alertmanagerclustersplit
