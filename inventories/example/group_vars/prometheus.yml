---
prometheus_retention_time: 90d
prometheus_retention_size: 200GiB
prometheus_runbook_url: https://wiki.example.org/holdfast/alerts      # your copy of docs/operations/alerts.md
