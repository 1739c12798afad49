---
rule_files: [../../roles/kubernetes_node/meta/alerts.yml]
evaluation_interval: 1m
tests:
  - interval: 1m
    input_series:
      - {series: 'holdfast_kubernetes_node_ready{host="app-a1"}', values: 1x2 0x10}
      - {series: 'holdfast_kubernetes_node_ready{host="app-b1"}', values: 1x2 0x3 1x7}      # a brief outage
    alert_rule_test:
      - {eval_time: 6m, alertname: NodeNotReady, exp_alerts: []}
      - eval_time: 9m
        alertname: NodeNotReady
        exp_alerts:
          - exp_labels: {severity: critical, service: kubernetes_node, host: app-a1}
            exp_annotations:
              summary: "Node app-a1 has not been ready for 5 minutes: its pods are being evicted"
              runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#nodenotready

  - interval: 1m
    input_series:
      - {series: 'holdfast_kubernetes_restarts_total{host="app-a1", namespace="shop", pod="web-1", container="web"}', values: 0x10 1 2 2 3 3 3 4x3 5x5 6x5 7x20}
      - {series: 'holdfast_kubernetes_restarts_total{host="app-a1", namespace="shop", pod="old-1", container="old"}', values: 70x30 71x30}
    alert_rule_test:
      - {eval_time: 10m, alertname: PodCrashLooping, exp_alerts: []}
      - eval_time: 30m
        alertname: PodCrashLooping
        exp_alerts:
          - exp_labels: {severity: warning, service: kubernetes_node, host: app-a1, namespace: shop, pod: web-1, container: web}
            exp_annotations:
              summary: Container web of pod web-1 in namespace shop is in a crash loop
              runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#podcrashlooping

  # The readiness metric disappears while the kubelet runs.
  - interval: 1m
    input_series:
      - {series: 'up{job="kubernetes_node", host="a1"}', values: 1x20}
      - {series: 'holdfast_kubernetes_node_ready{host="a1"}', values: 1x4 stale}
    alert_rule_test:
      - {eval_time: 14m, alertname: MetricsMissing, exp_alerts: []}
      - eval_time: 15m
        alertname: MetricsMissing
        exp_alerts:
          - exp_labels: {severity: warning, service: kubernetes_node, job: kubernetes_node, host: a1}
            exp_annotations:
              summary: "kubernetes_node on a1 responds, but node readiness metrics are missing"
              runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#metricsmissing
