---
# Service descriptor for the node exporter, which exposes each host's metrics.
title: Node exporter
kind: stateless
everywhere: true
after: [base]
ports:
  metrics: {number: 9100}
certificates:
  node_exporter: {owner: prometheus, usage: [server, client], ports: [metrics]}
metrics: {port: metrics}
logs: {units: [prometheus-node-exporter.service]}
units: [prometheus-node-exporter.service]
operations: [main, verify]
