---
# Service descriptor for Grafana.
tier: ops
kind: stateless
after: [base, grafana_database]
ports:
  web: {number: 3000}
flows:
  - {from: [admin, grafana], to: web}       # members check each other before a restart
secrets:
  admin: {length: 32, rotation: replace}       # password of the `admin` user
  key: {length: 32, rotation: none}            # key that encrypts data source passwords
certificates:
  grafana: {owner: grafana, usage: [server, client], names: [grafana], ports: [web]}
connects: {prometheus: web, elasticsearch: http, loki: http, jaeger: web}
reads: [prometheus/web, logs/reader, grafana_database/password, keycloak/sso_grafana]
probe: {port: web, path: /api/health}
inputs:
  grafana_teams: {email: str, folders: dict}
logs: {units: [grafana-server.service]}
units: [grafana-server.service]
connect: {ports: [web], user: admin, secret: admin}
operations: [main, verify, upgrade]
