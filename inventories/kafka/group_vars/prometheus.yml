---
prometheus_interval: 15s
