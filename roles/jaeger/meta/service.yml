---
# Service descriptor of Jaeger, the trace UI. Collectors write the traces, and `logs` manages their storage.
tier: ops
kind: stateless
after: [base, logs]
ports:
  web: {number: 16686}
  grpc: {number: 16685, closed: true}      # localhost only
flows:
  - {from: [nginx, kong], to: web}
  - {from: jaeger, to: web}      # the guard probes the other members before a restart
certificates:
  jaeger: {owner: jaeger, usage: [server, client], names: [jaeger], ports: [web]}
connects: {elasticsearch: http}
reads: [logs/reader]
probe: {port: web, path: /}
binaries: [jaeger]
logs: {units: [holdfast-jaeger.service]}
units: [holdfast-jaeger.service]
operations: [main, verify]
