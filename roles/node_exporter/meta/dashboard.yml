---
title: Hosts
panels:
  - title: CPU utilization
    description: Share of non-idle CPU time. Several minutes near 100% slow down everything on the host.
    unit: share
    query: 1 - avg by (host) (rate(node_cpu_seconds_total{mode="idle",zone=~"$zone"}[5m]))
    site: true
  - title: Memory utilization
    description: Share of memory that processes need. Near 100%, the OOM killer terminates a process.
    unit: share
    query: max by (host) (1 - node_memory_MemAvailable_bytes{zone=~"$zone"} / node_memory_MemTotal_bytes)
    site: true
  - title: Disk usage
    description: The fullest file system on each host. At 90%, an alert fires and little time is left.
    unit: share
    query: >-
      max by (host) (1 - node_filesystem_avail_bytes{fstype!~"tmpfs|ramfs|squashfs|iso9660|fuse.*",zone=~"$zone"} / node_filesystem_size_bytes)
    site: true
  - title: Disk I/O utilization
    description: Share of time that the busiest disk was active. Near 100%, the disk is the bottleneck.
    unit: share
    query: max by (host) (rate(node_disk_io_time_seconds_total{zone=~"$zone"}[5m]))
  - title: Network traffic sent
    description: High values indicate a backup, a new replica or the host with the most requests.
    unit: bytes/s
    query: sum by (host) (rate(node_network_transmit_bytes_total{device!="lo",zone=~"$zone"}[5m]))
  - title: Manually changed files
    description: Configuration drift, checked hourly. The next deployment reverts the changes.
    unit: count
    query: sum by (host) (holdfast_drifted_files{zone=~"$zone"})
  - title: Certificate expiry
    description: Time until the first certificate expires. A deployment renews certificates. An alert fires below 7 days.
    unit: seconds
    query: min by (host) (holdfast_certificate_expiry_timestamp_seconds{zone=~"$zone"}) - time()
