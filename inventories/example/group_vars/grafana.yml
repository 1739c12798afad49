---
grafana_version: "12.4"
