---
title: Logs
panels:
  - title: Export queue size
    description: Log records and spans queued on each host's disk. The queue grows while the backend is unavailable and drains afterward.
    unit: bytes
    query: sum by (host) (otelcol_exporter_queue_size{zone=~"$zone"})
  - title: Log records sent
    description: Rate per host. A host that logs much more than usual is worth investigating.
    unit: rate
    query: sum by (host) (rate(otelcol_exporter_sent_log_records{zone=~"$zone"}[5m]))
