---
title: etcd
panels:
  - title: Members with a leader
    description: 0 for a partitioned member. If all members are at 0, nothing that depends on etcd can change.
    unit: count
    query: max by (host) (etcd_server_has_leader{zone=~"$zone"})
  - title: Leader changes
    description: Changes in the last hour. More than a few indicate slow disks, a slow network or too little CPU.
    unit: count
    query: max by (host) (increase(etcd_server_leader_changes_seen_total{zone=~"$zone"}[1h]))
  - title: WAL fsync latency
    description: 99th percentile. Above 100 ms, the cluster starts to lose its leader.
    unit: seconds
    query: histogram_quantile(0.99, sum by (host, le) (rate(etcd_disk_wal_fsync_duration_seconds_bucket{zone=~"$zone"}[5m])))
    site: true
  - title: Guard refusals
    description: How often in the last hour the guard refused to stop a cluster member because its cluster could not tolerate the loss.
    unit: count
    query: sum by (service, host) (increase(holdfast_guard_refusals_total{zone=~"$zone"}[1h]))
  - title: Database size
    description: At the quota (2 GiB by default), etcd rejects writes.
    unit: bytes
    query: max by (host) (etcd_mvcc_db_total_size_in_bytes{zone=~"$zone"})
