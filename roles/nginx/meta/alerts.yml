---
groups:
  - name: holdfast/nginx
    rules:
      # The exporter responds even when nginx is down.
      - alert: MemberDown
        expr: up{job="nginx"} == 1 unless on (host) nginx_up == 1
        for: 2m
        labels: {severity: critical, service: nginx}
        annotations:
          summary: "{{ $labels.job }} on {{ $labels.host }} has not responded for 2 minutes"
          runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#memberdown
