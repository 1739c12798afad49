---
# Service descriptor for the blackbox exporter, which probes all services from the outside.
title: Probes
tier: ops
kind: stateless
after: [base]
ports:
  probes: {number: 9115}
certificates:
  blackbox_exporter: {owner: prometheus, usage: [server, client], ports: [probes]}
probes: probes
metrics: {port: probes}
logs: {units: [prometheus-blackbox-exporter.service]}
units: [prometheus-blackbox-exporter.service]
operations: [main, verify]
