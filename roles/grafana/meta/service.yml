---
# What the rest of the house knows of Grafana.
tier: ops
kind: stateless
after: [base]
ports:
  web: {number: 3000}
flows:
  - {from: [admin, grafana], to: web}       # members check each other before a restart
secrets:
  admin: {length: 32, rotation: replace}       # what people log in with, as `admin`
  key: {length: 32, rotation: none}            # what Grafana encrypts passwords of data sources with
certificates:
  grafana: {owner: grafana, usage: [server, client], names: [grafana], ports: [web]}
connects: {prometheus: web, elasticsearch: http, loki: http, jaeger: web}
reads: [prometheus/web, logs/reader]
probe: {port: web, path: /api/health}
inputs:
  grafana_teams: {email: str, folders: dict}
logs: {units: [grafana-server.service]}
units: [grafana-server.service]
connect: {ports: [web], user: admin, secret: admin}
verbs: [main, verify]
