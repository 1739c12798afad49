---
groups:
  - name: object_store
    rules:
      # Also fires when no master reports the metric.
      - alert: ObjectStoreLeaderless
        expr: group(up{job="object_store/master"}) unless on () (SeaweedFS_master_is_leader == 1 and on (job, host) up == 1)
        for: 1m
        labels: {severity: critical, service: object_store}
        annotations:
          summary: The object store has had no leader for one minute. Writes fail
          runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#objectstoreleaderless

  - name: holdfast/object_store/slow
    interval: 1m
    rules:
      - alert: ObjectStoreErrorRateHigh
        expr: >-
          sum by (host, zone) (rate(SeaweedFS_s3_request_total{code=~"5.."}[5m]))
          / sum by (host, zone) (rate(SeaweedFS_s3_request_total[5m])) > 0.05
        for: 5m
        labels: {severity: critical, service: object_store}
        annotations:
          summary: "{{ $value | humanizePercentage }} of the S3 requests to {{ $labels.host }} fail"
          runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#objectstoreerrorratehigh

      - alert: ObjectStoreReplicasMissing
        expr: sum(SeaweedFS_master_replica_placement_mismatch and on (job, host) SeaweedFS_master_is_leader == 1) > 0
        for: 15m
        labels: {severity: warning, service: object_store}
        annotations:
          summary: "{{ $value }} volumes of the object store have only one replica"
          runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#objectstorereplicasmissing

      - alert: ObjectStoreVolumesLow
        expr: >-
          sum by (host, zone) (SeaweedFS_volumeServer_volumes{type="volume"})
          / sum by (host, zone) (SeaweedFS_volumeServer_max_volumes{job="object_store/volume"}) > 0.9
        for: 15m
        labels: {severity: warning, service: object_store}
        annotations:
          summary: "{{ $labels.host }} has used {{ $value | humanizePercentage }} of the volumes that fit on its disk"
          runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#objectstorevolumeslow

      # A server reports volumes and requests only once it has some. In that case, a related metric shows whether it should.
      - alert: MetricsMissing
        expr: >-
          up{job="object_store/volume"} == 1 unless on (job, host) SeaweedFS_volumeServer_max_volumes
          or (up{job="object_store/master"} == 1 and on (job, host) SeaweedFS_master_is_leader == 1 and on () SeaweedFS_volumeServer_volumes > 0)
          unless on (job, host) SeaweedFS_master_replica_placement_mismatch
          or up{job="object_store/volume"} == 1 and on () SeaweedFS_master_replica_placement_mismatch unless on () SeaweedFS_volumeServer_volumes
          or up{job="object_store/filer"} == 1 and on (job, host) SeaweedFS_s3_request_seconds_count unless on (job, host) SeaweedFS_s3_request_total
        for: 15m
        labels: {severity: warning, service: object_store}
        annotations:
          summary: "{{ $labels.job }} on {{ $labels.host }} responds, but its volume or request metrics are missing"
          runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#metricsmissing
