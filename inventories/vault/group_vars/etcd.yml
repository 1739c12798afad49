---
# Lab hosts share a few cores. Longer timeouts keep a member that waits for CPU from being considered failed.
etcd_heartbeat_interval: 250
etcd_election_timeout: 2500
