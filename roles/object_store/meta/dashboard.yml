---
title: Object store
panels:
  - title: Leader
    description: 1 for the leader of the masters. If all members show 0, writes fail.
    unit: count
    query: max by (host) (SeaweedFS_master_is_leader{job="object_store/master", zone=~"$zone"})
  - title: S3 requests
    description: Requests by HTTP status. 403 is a wrong key or a missing permission; 500 and 503 are failures of the store.
    unit: rate
    query: sum by (code) (rate(SeaweedFS_s3_request_total{zone=~"$zone"}[5m]))
  - title: S3 latency
    description: The 99th percentile of the request duration, which includes the transfer of the object.
    unit: seconds
    query: histogram_quantile(0.99, sum by (host, le) (rate(SeaweedFS_s3_request_seconds_bucket{zone=~"$zone"}[5m])))
  - title: Disk usage by bucket
    description: The size of each bucket's volumes, with both replicas, and with deleted objects until the next compaction.
    unit: bytes
    query: sum by (collection) (SeaweedFS_volumeServer_total_disk_size{type="normal", zone=~"$zone"})
  - title: Volumes in use
    description: The share of the volumes that fit on the disk. A new volume needs room on two members in different zones.
    unit: share
    query: >-
      sum by (host) (SeaweedFS_volumeServer_volumes{type="volume", zone=~"$zone"})
      / sum by (host) (SeaweedFS_volumeServer_max_volumes{job="object_store/volume"})
  - title: Volumes with a missing replica
    description: As reported by the leader. Above 0, one more failure can lose objects.
    unit: count
    query: sum by (host) (SeaweedFS_master_replica_placement_mismatch{zone=~"$zone"} and on (job, host) SeaweedFS_master_is_leader == 1)
    site: true
