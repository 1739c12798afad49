---
prometheus_interval: 30s       # seven hosts share the cores of one machine
