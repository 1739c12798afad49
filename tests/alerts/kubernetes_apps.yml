---
rule_files: [../../roles/kubernetes_apps/meta/alerts.yml]
evaluation_interval: 1m
tests:
  # One pod stays down, and the other recovers.
  - interval: 1m
    input_series:
      - {series: 'up{job="kubernetes_apps/pods", namespace="shop", pod="web-1"}', values: 0x20}
      - {series: 'up{job="kubernetes_apps/pods", namespace="shop", pod="web-2"}', values: 0x5 1x15}
    alert_rule_test:
      - {eval_time: 14m, alertname: PodMetricsDown, exp_alerts: []}
      - eval_time: 16m
        alertname: PodMetricsDown
        exp_alerts:
          - exp_labels: {severity: warning, service: kubernetes_apps, job: kubernetes_apps/pods, namespace: shop, pod: web-1}
            exp_annotations:
              summary: Pod web-1 in namespace shop has not returned metrics for 15 minutes
              runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#podmetricsdown

  # Two replicas make one alert. A claim that is bound in time makes none, nor does one that waits for its first pod.
  - interval: 1m
    input_series:
      - series: 'kube_persistentvolumeclaim_status_phase{job="kubernetes_apps/pods", namespace="kube-state-metrics", instance="k/1",
          exported_namespace="shop", persistentvolumeclaim="stuck", phase="Pending"}'
        values: 1x20
      - series: 'kube_persistentvolumeclaim_status_phase{job="kubernetes_apps/pods", namespace="kube-state-metrics", instance="k/2",
          exported_namespace="shop", persistentvolumeclaim="stuck", phase="Pending"}'
        values: 1x20
      - series: 'kube_persistentvolumeclaim_status_phase{job="kubernetes_apps/pods", namespace="kube-state-metrics", instance="k/1",
          exported_namespace="shop", persistentvolumeclaim="lost", phase="Lost"}'
        values: 1x20
      - series: 'kube_persistentvolumeclaim_status_phase{job="kubernetes_apps/pods", namespace="kube-state-metrics", instance="k/1",
          exported_namespace="shop", persistentvolumeclaim="bound", phase="Pending"}'
        values: 1x5 0x15
      - series: 'kube_storageclass_info{job="kubernetes_apps/pods", namespace="kube-state-metrics", instance="k/1",
          storageclass="local-path", volume_binding_mode="WaitForFirstConsumer"}'
        values: 1x20
      - series: 'kube_persistentvolumeclaim_status_phase{job="kubernetes_apps/pods", namespace="kube-state-metrics", instance="k/1",
          exported_namespace="shop", persistentvolumeclaim="unused", phase="Pending"}'
        values: 1x20
      - series: 'kube_persistentvolumeclaim_info{job="kubernetes_apps/pods", namespace="kube-state-metrics", instance="k/1",
          exported_namespace="shop", persistentvolumeclaim="unused", storageclass="local-path"}'
        values: 1x20
      - series: 'kube_persistentvolumeclaim_status_phase{job="kubernetes_apps/pods", namespace="kube-state-metrics", instance="k/1",
          exported_namespace="shop", persistentvolumeclaim="used", phase="Pending"}'
        values: 1x20
      - series: 'kube_persistentvolumeclaim_info{job="kubernetes_apps/pods", namespace="kube-state-metrics", instance="k/1",
          exported_namespace="shop", persistentvolumeclaim="used", storageclass="local-path"}'
        values: 1x20
      - series: 'kube_pod_spec_volumes_persistentvolumeclaims_info{job="kubernetes_apps/pods", namespace="kube-state-metrics", instance="k/1",
          exported_namespace="shop", persistentvolumeclaim="used"}'
        values: 1x20
    alert_rule_test:
      - {eval_time: 14m, alertname: VolumeClaimUnbound, exp_alerts: []}
      - eval_time: 16m
        alertname: VolumeClaimUnbound
        exp_alerts:
          - exp_labels: {severity: warning, service: kubernetes_apps, exported_namespace: shop, persistentvolumeclaim: stuck, phase: Pending}
            exp_annotations:
              summary: Claim stuck in namespace shop has been Pending for 15 minutes
              runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#volumeclaimunbound
          - exp_labels: {severity: warning, service: kubernetes_apps, exported_namespace: shop, persistentvolumeclaim: lost, phase: Lost}
            exp_annotations:
              summary: Claim lost in namespace shop has been Lost for 15 minutes
              runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#volumeclaimunbound
          - exp_labels: {severity: warning, service: kubernetes_apps, exported_namespace: shop, persistentvolumeclaim: used, phase: Pending}
            exp_annotations:
              summary: Claim used in namespace shop has been Pending for 15 minutes
              runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#volumeclaimunbound

  # The pods disappear.
  - interval: 1m
    input_series:
      - series: 'up{job="kubernetes_apps/pods", namespace="kube-state-metrics", instance="k/1"}'
        values: 1x4 stale
      - series: 'kube_namespace_status_phase{job="kubernetes_apps/pods", namespace="kube-state-metrics", instance="k/1"}'
        values: 1x4 stale
    alert_rule_test:
      - {eval_time: 14m, alertname: MetricsMissing, exp_alerts: []}
      - eval_time: 3h
        alertname: MetricsMissing
        exp_alerts:
          - exp_labels: {severity: warning, service: kubernetes_apps, job: kubernetes_apps/pods}
            exp_annotations:
              summary: kube-state-metrics is gone, or its metrics of volume claims are missing
              runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#metricsmissing

  # Only the metric of the phases disappears.
  - interval: 1m
    input_series:
      - series: 'up{job="kubernetes_apps/pods", namespace="kube-state-metrics", instance="k/1"}'
        values: 1x20
      - series: 'kube_namespace_status_phase{job="kubernetes_apps/pods", namespace="kube-state-metrics", instance="k/1"}'
        values: 1x20
      - series: 'kube_persistentvolumeclaim_info{job="kubernetes_apps/pods", namespace="kube-state-metrics", instance="k/1",
          exported_namespace="shop", persistentvolumeclaim="data"}'
        values: 1x20
      - series: 'kube_persistentvolumeclaim_status_phase{job="kubernetes_apps/pods", namespace="kube-state-metrics", instance="k/1",
          exported_namespace="shop", persistentvolumeclaim="data", phase="Pending"}'
        values: 0x4 stale
    alert_rule_test:
      - {eval_time: 14m, alertname: MetricsMissing, exp_alerts: []}
      - eval_time: 15m
        alertname: MetricsMissing
        exp_alerts:
          - exp_labels: {severity: warning, service: kubernetes_apps, job: kubernetes_apps/pods}
            exp_annotations:
              summary: kube-state-metrics is gone, or its metrics of volume claims are missing
              runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#metricsmissing

  # A cluster without claims.
  - interval: 1m
    input_series:
      - series: 'up{job="kubernetes_apps/pods", namespace="kube-state-metrics", instance="k/1"}'
        values: 1x20
      - series: 'kube_namespace_status_phase{job="kubernetes_apps/pods", namespace="kube-state-metrics", instance="k/1"}'
        values: 1x20
    alert_rule_test:
      - {eval_time: 20m, alertname: MetricsMissing, exp_alerts: []}
