---
rule_files: [../../roles/nginx/meta/alerts.yml]
evaluation_interval: 1m
tests:
  # nginx stops on a1, and the metric disappears on b1.
  - interval: 1m
    input_series:
      - {series: 'up{job="nginx", host="a1"}', values: 1x10}
      - {series: 'up{job="nginx", host="b1"}', values: 1x10}
      - {series: 'nginx_up{host="a1"}', values: 1x4 0x5}
      - {series: 'nginx_up{host="b1"}', values: 1x4 stale}
    alert_rule_test:
      - {eval_time: 6m, alertname: MemberDown, exp_alerts: []}
      - eval_time: 7m
        alertname: MemberDown
        exp_alerts:
          - exp_labels: {severity: critical, service: nginx, job: nginx, host: a1}
            exp_annotations:
              summary: "nginx on a1 has not responded for 2 minutes"
              runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#memberdown
          - exp_labels: {severity: critical, service: nginx, job: nginx, host: b1}
            exp_annotations:
              summary: "nginx on b1 has not responded for 2 minutes"
              runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#memberdown
