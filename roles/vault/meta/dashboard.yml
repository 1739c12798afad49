---
title: Vault
panels:
  - title: Active member
    description: 1 for the active member. If all members show 0, every request fails.
    unit: count
    query: max by (host) (vault_core_active{zone=~"$zone"})
  - title: Unsealed
    description: 0 for a sealed member, which does not count for the quorum.
    unit: count
    query: max by (host) (vault_core_unsealed{zone=~"$zone"})
  - title: Requests
    description: Requests with a token that each member handled.
    unit: rate
    query: sum by (host) (rate(vault_core_handle_request_count{zone=~"$zone"}[5m]))
  - title: Raft commit time
    description: Time until a quorum has stored a write. Above 100 ms, check the members' disks and the network between zones.
    unit: seconds
    query: max by (host) (rate(vault_raft_commitTime_sum{zone=~"$zone"}[5m]) / rate(vault_raft_commitTime_count[5m])) / 1000
  - title: Leases
    description: Tokens and temporary credentials that have not expired. Unbounded growth usually means a client that logs in for every request.
    unit: count
    query: max by (host) (vault_expire_num_leases{zone=~"$zone"})
