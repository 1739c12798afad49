---
bugfixes:
  - postgresql - a failover about a minute after a switchover or a replication reconnect could wait for an unreachable backup store before promoting a
    replica (outage).
