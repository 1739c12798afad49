---
# Service descriptor of Jaeger, which stores and displays traces. Collectors send them, and `logs` manages their storage.
tier: ops
kind: stateless
after: [base, logs]
ports:
  web: {number: 16686}
  otlp: {number: 14318}      # the collector on the same host has 4318
  grpc: {number: 16685, closed: true}      # localhost only
flows:
  - {from: [nginx, kong], to: web}
  - {from: jaeger, to: web}      # the guard probes the other members before a restart
certificates:
  jaeger: {owner: jaeger, usage: [server, client], names: [jaeger], ports: [web, otlp]}
connects: {elasticsearch: http}
reads: [logs/jaeger]
probe: {port: web, path: /}
binaries: [jaeger]
logs: {units: [holdfast-jaeger.service]}
units: [holdfast-jaeger.service]
operations: [main, verify, upgrade]
