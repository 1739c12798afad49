---
groups:
  - name: kubernetes_apps
    rules:
      - alert: PodMetricsDown
        expr: up{job="kubernetes_apps/pods"} == 0
        for: 15m
        labels: {severity: warning, service: kubernetes_apps}
        annotations:
          summary: "Pod {{ $labels.pod }} in namespace {{ $labels.namespace }} has not returned metrics for 15 minutes"
          runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#podmetricsdown
