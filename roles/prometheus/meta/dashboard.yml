---
title: Prometheus
panels:
  - title: Firing alerts
    description: Current problems and when they started. Watchdog always fires.
    unit: count
    query: count by (alertname) (ALERTS{alertstate="firing",zone=~"$zone"})
    site: true
  - title: Targets down
    description: If all targets in a zone fail at once, suspect the zone or the network to it. A single target points to that service.
    unit: count
    query: sum by (job) (up{zone=~"$zone"} == bool 0)
    site: true
  - title: Scrape duration
    description: The slowest target of each job. Near 10 seconds, scrapes start to time out.
    unit: seconds
    query: max by (job) (scrape_duration_seconds{zone=~"$zone"})
  - title: Active series
    description: Series that Prometheus holds in memory. A jump indicates a new service or a high-cardinality label.
    unit: count
    query: max by (host) (prometheus_tsdb_head_series{zone=~"$zone"})
  - title: Memory usage
    description: Grows with the number of series.
    unit: bytes
    query: max by (host) (process_resident_memory_bytes{job="prometheus",zone=~"$zone"})
