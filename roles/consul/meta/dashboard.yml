---
title: Consul
panels:
  - title: Leader
    description: 1 for the leader. If all servers show 0, writes fail.
    unit: count
    query: max by (host) (consul_server_isLeader{zone=~"$zone"})
  - title: Failure tolerance
    description: Servers that can fail, as reported by the leader. At 0, one more failure stops all writes.
    unit: count
    query: max by (host) (consul_autopilot_failure_tolerance{zone=~"$zone"} and on (host) consul_server_isLeader == 1)
    site: true
  - title: Writes
    description: KV writes, registrations and locks that the leader accepted.
    unit: rate
    query: sum by (host) (rate(consul_raft_apply{zone=~"$zone"}[5m]))
  - title: Raft commit time
    description: Time until a quorum has stored a write. Above 100 ms, check the servers' disks and the network between zones.
    unit: seconds
    query: max by (host) (rate(consul_raft_commitTime_sum{zone=~"$zone"}[5m]) / rate(consul_raft_commitTime_count[5m])) / 1000
  - title: Memory usage
    description: Consul keeps all data in memory. Unbounded growth usually means sessions or keys that are never deleted.
    unit: bytes
    query: max by (host) (consul_runtime_alloc_bytes{zone=~"$zone"})
