---
# The hosts of a lab share a few cores: a member that has to wait for its turn is none that has failed.
etcd_heartbeat_interval: 250
etcd_election_timeout: 2500
