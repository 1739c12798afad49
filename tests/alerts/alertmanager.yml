---
rule_files: [../../roles/alertmanager/meta/alerts.yml]
evaluation_interval: 1m
tests:
  - interval: 1m
    input_series:
      - {series: 'alertmanager_notifications_failed_total{host="ops-a1", zone="a", integration="email"}', values: 0 0 1+1x12}
      - {series: 'alertmanager_notifications_failed_total{host="ops-a1", zone="a", integration="webhook"}', values: 7x14}
    alert_rule_test:
      - {eval_time: 5m, alertname: AlertsUndelivered, exp_alerts: []}
      - eval_time: 8m
        alertname: AlertsUndelivered
        exp_alerts:
          - exp_labels: {severity: critical, service: alertmanager, host: ops-a1, zone: a, integration: email}
            exp_annotations:
              summary: "Alertmanager on ops-a1 cannot deliver notifications via email"
              runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#alertsundelivered

  # A reload fails, and a member loses its running peer. The third member is down.
  - interval: 1m
    input_series:
      - {series: 'up{job="alertmanager", host="a1"}', values: 1x25}
      - {series: 'up{job="alertmanager", host="b1"}', values: 1x25}
      - {series: 'up{job="alertmanager", host="c1"}', values: 0x25}
      - {series: 'alertmanager_cluster_members{job="alertmanager", host="a1"}', values: 2x4 1x20}
      - {series: 'alertmanager_cluster_members{job="alertmanager", host="b1"}', values: 2x25}
      - {series: 'alertmanager_config_last_reload_successful{job="alertmanager", host="a1"}', values: 1x4 0x20}
    alert_rule_test:
      - {eval_time: 9m, alertname: ConfigReloadFailed, exp_alerts: []}
      - eval_time: 10m
        alertname: ConfigReloadFailed
        exp_alerts:
          - exp_labels: {severity: warning, service: alertmanager, job: alertmanager, host: a1}
            exp_annotations:
              summary: "alertmanager on a1 could not reload its configuration"
              runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#configreloadfailed
      - {eval_time: 19m, alertname: AlertmanagerClusterSplit, exp_alerts: []}
      - eval_time: 20m
        alertname: AlertmanagerClusterSplit
        exp_alerts:
          - exp_labels: {severity: warning, service: alertmanager, host: a1}
            exp_annotations:
              summary: "Alertmanager on a1 does not see all running members: notifications may be duplicated"
              runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#alertmanagerclustersplit
