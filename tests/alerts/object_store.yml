---
rule_files: [../../roles/object_store/meta/alerts.yml]
evaluation_interval: 1m
tests:
  # The leader is lost, and no new leader is elected.
  - interval: 1m
    input_series:
      - {series: 'up{job="object_store/master", host="a1"}', values: 1x4 0x5}
      - {series: 'up{job="object_store/master", host="b1"}', values: 1x10}
      - {series: 'SeaweedFS_master_is_leader{job="object_store/master", host="a1"}', values: 1x4}
      - {series: 'SeaweedFS_master_is_leader{job="object_store/master", host="b1"}', values: 0x10}
    alert_rule_test:
      - {eval_time: 5m, alertname: ObjectStoreLeaderless, exp_alerts: []}
      - eval_time: 6m
        alertname: ObjectStoreLeaderless
        exp_alerts:
          - exp_labels: {severity: critical, service: object_store}
            exp_annotations:
              summary: The object store has had no leader for one minute. Writes fail
              runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#objectstoreleaderless

  # One gateway fails half of its requests. The other one only rejects wrong keys.
  - interval: 1m
    input_series:
      - {series: 'SeaweedFS_s3_request_total{host="a1", zone="a", code="200"}', values: 0+60x10}
      - {series: 'SeaweedFS_s3_request_total{host="a1", zone="a", code="500"}', values: 0+60x10}
      - {series: 'SeaweedFS_s3_request_total{host="b1", zone="b", code="403"}', values: 0+60x10}
    alert_rule_test:
      - {eval_time: 4m, alertname: ObjectStoreErrorRateHigh, exp_alerts: []}
      - eval_time: 8m
        alertname: ObjectStoreErrorRateHigh
        exp_alerts:
          - exp_labels: {severity: critical, service: object_store, host: a1, zone: a}
            exp_annotations:
              summary: 50% of the S3 requests to a1 fail
              runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#objectstoreerrorratehigh

  # A former leader keeps its last count, which is ignored. One disk fills up.
  - interval: 1m
    input_series:
      - {series: 'SeaweedFS_master_is_leader{job="object_store/master", host="a1"}', values: 1x40}
      - {series: 'SeaweedFS_master_is_leader{job="object_store/master", host="b1"}', values: 0x40}
      - {series: 'SeaweedFS_master_replica_placement_mismatch{job="object_store/master", host="a1"}', values: 0x20 2x19}
      - {series: 'SeaweedFS_master_replica_placement_mismatch{job="object_store/master", host="b1"}', values: 5x40}
      - {series: 'SeaweedFS_volumeServer_volumes{job="object_store/volume", host="a1", zone="a", type="volume"}', values: 50x20 95x19}
      - {series: 'SeaweedFS_volumeServer_max_volumes{job="object_store/volume", host="a1", zone="a"}', values: 100x40}
    alert_rule_test:
      - {eval_time: 20m, alertname: ObjectStoreReplicasMissing, exp_alerts: []}
      - {eval_time: 20m, alertname: ObjectStoreVolumesLow, exp_alerts: []}
      - eval_time: 38m
        alertname: ObjectStoreReplicasMissing
        exp_alerts:
          - exp_labels: {severity: warning, service: object_store}
            exp_annotations:
              summary: 2 volumes of the object store have only one replica
              runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#objectstorereplicasmissing
      - eval_time: 38m
        alertname: ObjectStoreVolumesLow
        exp_alerts:
          - exp_labels: {severity: warning, service: object_store, host: a1, zone: a}
            exp_annotations:
              summary: a1 has used 95% of the volumes that fit on its disk
              runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#objectstorevolumeslow

  # An empty store has no replica metric. After 20 minutes it has volumes, and still no such metric.
  - interval: 1m
    input_series:
      - {series: 'up{job="object_store/master", host="a1"}', values: 1x40}
      - {series: 'up{job="object_store/volume", host="a1"}', values: 1x40}
      - {series: 'SeaweedFS_master_is_leader{job="object_store/master", host="a1"}', values: 1x40}
      - {series: 'SeaweedFS_volumeServer_max_volumes{job="object_store/volume", host="a1"}', values: 100x40}
      - {series: 'SeaweedFS_volumeServer_volumes{job="object_store/volume", host="a1", type="volume"}', values: _x20 3x19}
    alert_rule_test:
      - {eval_time: 19m, alertname: MetricsMissing, exp_alerts: []}
      - eval_time: 38m
        alertname: MetricsMissing
        exp_alerts:
          - exp_labels: {severity: warning, service: object_store, job: object_store/master, host: a1}
            exp_annotations:
              summary: object_store/master on a1 responds, but its volume or request metrics are missing
              runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#metricsmissing
