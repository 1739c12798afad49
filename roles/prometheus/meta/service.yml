---
# Service descriptor for Prometheus.
tier: ops
kind: replicated
after: [alertmanager, blackbox_exporter, node_exporter]
ports:
  web: {number: 9090}
flows:
  - {from: [admin, kong, nginx], to: web}
secrets:
  web: {length: 32, rotation: alternate}       # password for users and applications
certificates:
  prometheus: {owner: prometheus, usage: [server, client], names: [prometheus], ports: [web]}
scrapes: true
connects: {alertmanager: web}
reads: [alertmanager/web]
metrics: {port: web, login: {user: admin, secret: web}}
probe: {port: web, path: /-/ready}
types:
  prometheus_interval: {type: duration, min: 1s}
  prometheus_retention_time: {type: duration, min: 2h, allow: [0, 0s, 0d]}       # a block covers 2 hours
  prometheus_retention_size: {type: size, unit: B, min: 256MB, allow: [0]}       # includes the write-ahead log, in segments of 128 MB
last: [main]       # otherwise it would alert on services that the run has not installed yet
units: [prometheus.service]
connect:
  ports: [web]
  user: admin
  secret: web
  example: [curl, --cacert, "{ca}", --user, "{user}", "https://{host}:{port}/api/v1/alerts"]
operations: [main, verify]
