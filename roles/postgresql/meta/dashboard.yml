---
title: PostgreSQL
panels:
  - title: Leader
    description: 1 for the member that accepts writes. If no member shows 1, applications cannot write.
    unit: count
    query: max by (host) (patroni_primary{zone=~"$zone"})
    site: true
  - title: Replication lag
    description: WAL that a standby has not replayed yet. Lag that keeps growing means that the standby is disconnected or cannot keep up.
    unit: bytes
    query: >-
      max by (host) (
        clamp_min(scalar(max(patroni_xlog_location)) - (patroni_xlog_replayed_location{zone=~"$zone"} and on (host) patroni_replica == 1), 0)
      )
    site: true
  - title: Transactions
    description: Commit rate. A drop to 0 while clients are waiting is an outage.
    unit: rate
    query: sum by (host) (rate(pg_stat_database_xact_commit{zone=~"$zone"}[5m]))
  - title: Connections
    description: Share of max_connections in use. At 100%, new connections are rejected.
    unit: share
    query: sum by (host) (pg_stat_activity_count{zone=~"$zone"}) / on (host) max by (host) (pg_settings_max_connections)
  - title: Longest wait for a connection
    description: In the PgBouncer pools. Above 0, an application is holding connections too long or the pool is too small.
    unit: seconds
    query: max by (host, database) (pgbouncer_pools_client_maxwait_seconds{zone=~"$zone"})
  - title: Longest transaction
    description: A transaction that runs for hours holds locks and prevents vacuum from removing dead rows.
    unit: seconds
    query: max by (host) (pg_stat_activity_max_tx_duration{zone=~"$zone"})
  - title: WAL retained by replication slots
    description: By slot. A slot that keeps growing has lost its consumer and will fill the disk.
    unit: bytes
    query: max by (host, slot_name) (pg_replication_slots_pg_wal_lsn_diff{zone=~"$zone"})
