---
# Service descriptor for Alertmanager.
tier: ops
kind: replicated
after: [base]
ports:
  web: {number: 9093}
  cluster: {number: 9094, closed: true}
flows:
  - {from: [admin, alertmanager, kong, nginx], to: web}
  - {from: alertmanager, to: cluster}
secrets:
  web: {length: 32, rotation: alternate}       # password for users and Prometheus
certificates:
  alertmanager: {owner: prometheus, usage: [server, client], names: [alertmanager], ports: [web, cluster]}
metrics: {port: web, login: {user: admin, secret: web}}
probe: {port: web, path: /-/ready}
logs: {units: [prometheus-alertmanager.service]}
types:
  alertmanager_group_wait: {type: duration, allow: [0]}
  alertmanager_group_interval: {type: duration, min: 1s}
  alertmanager_repeat_interval: {type: duration, min: 1s}
units: [prometheus-alertmanager.service]
connect:
  ports: [web]
  user: admin
  secret: web
  example: [curl, --cacert, "{ca}", --user, "{user}", "https://{host}:{port}/api/v2/alerts"]
operations: [main, verify]
