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

      # These metrics come from both replicas of the add-on kube-state-metrics. The job sets `namespace` to that of the pod, so a claim's
      # is `exported_namespace`. A claim whose class waits for the first consumer is pending by design while no pod uses it.
      - alert: VolumeClaimUnbound
        expr: |
          max by (exported_namespace, persistentvolumeclaim, phase) (
            kube_persistentvolumeclaim_status_phase{namespace="kube-state-metrics", phase="Lost"} == 1
            or
            kube_persistentvolumeclaim_status_phase{namespace="kube-state-metrics", phase="Pending"} == 1
            unless on (instance, exported_namespace, persistentvolumeclaim) (
              kube_persistentvolumeclaim_info
              and on (instance, storageclass) kube_storageclass_info{volume_binding_mode="WaitForFirstConsumer"}
              unless on (instance, exported_namespace, persistentvolumeclaim) kube_pod_spec_volumes_persistentvolumeclaims_info
            )
          )
        for: 15m
        labels: {severity: warning, service: kubernetes_apps}
        annotations:
          summary: "Claim {{ $labels.persistentvolumeclaim }} in namespace {{ $labels.exported_namespace }} has been {{ $labels.phase }} for 15 minutes"
          runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#volumeclaimunbound

  - name: holdfast/kubernetes_apps/slow
    interval: 1m
    rules:
      # A pod that is gone has no `up`, so the first part remembers it. A cluster may have no claims, but it always has namespaces.
      - alert: MetricsMissing
        expr: |
          (
            group by (job) (last_over_time(up{job="kubernetes_apps/pods", namespace="kube-state-metrics"}[7d]))
            unless on (job) kube_namespace_status_phase{namespace="kube-state-metrics"}
          ) or (
            group by (job) (
              kube_persistentvolumeclaim_info{namespace="kube-state-metrics"}
              or kube_pod_spec_volumes_persistentvolumeclaims_info{namespace="kube-state-metrics"}
            )
            unless on (job) kube_persistentvolumeclaim_status_phase{namespace="kube-state-metrics"}
          )
        for: 10m
        labels: {severity: warning, service: kubernetes_apps}
        annotations:
          summary: kube-state-metrics is gone, or its metrics of volume claims are missing
          runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#metricsmissing
