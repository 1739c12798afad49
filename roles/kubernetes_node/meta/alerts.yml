---
groups:
  - name: kubernetes_node
    rules:
      - alert: NodeNotReady
        expr: holdfast_kubernetes_node_ready == 0
        for: 5m
        labels: {severity: critical, service: kubernetes_node}
        annotations:
          summary: "Node {{ $labels.host }} has not been ready for 5 minutes: its pods are being evicted"
          runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#nodenotready

      # A container that fails immediately backs off to one restart every 5 minutes.
      - alert: PodCrashLooping
        expr: increase(holdfast_kubernetes_restarts_total[30m]) > 3
        labels: {severity: warning, service: kubernetes_node}
        annotations:
          summary: "Container {{ $labels.container }} of pod {{ $labels.pod }} in namespace {{ $labels.namespace }} is in a crash loop"
          runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#podcrashlooping

  - name: holdfast/kubernetes_node/slow
    interval: 1m
    rules:
      - alert: MetricsMissing
        expr: up{job="kubernetes_node"} == 1 unless on (host) holdfast_kubernetes_node_ready
        for: 10m
        labels: {severity: warning, service: kubernetes_node}
        annotations:
          summary: "{{ $labels.job }} on {{ $labels.host }} responds, but node readiness metrics are missing"
          runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#metricsmissing
