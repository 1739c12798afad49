---
# Service descriptor for the collector, which ships each host's logs to the site's log backend.
title: Log and trace collector
kind: stateless
everywhere: [logs, loki]
after: [base, logs, loki, jaeger]
ports:
  metrics: {number: 8889, beside: [prometheus]}      # its own metrics, and those that this host's applications sent to it
  otlp: {number: 4318, closed: true, beside: [jaeger, prometheus]}      # for applications on the host and in its pods
  otlp_grpc: {number: 4317, closed: true, beside: [jaeger, prometheus]}
flows:
  - {from: pods, to: otlp}
  - {from: pods, to: otlp_grpc}
certificates:
  collector: {owner: root, usage: [server, client], ports: [metrics]}    # also the client certificate for Loki and Jaeger
connects: {elasticsearch: http, loki: http, jaeger: otlp}
reads: [logs/writer]
metrics: {port: metrics}
binaries: [collector]
logs: {units: [holdfast-collector.service]}
inputs:
  collector_trace_endpoints: {url: str, protocol: str, headers: dict, ca: str}
types:
  collector_slow: {type: duration, unit: ms}
  collector_queue: {type: size, unit: MiB, min: 1MiB}
  collector_verify_timeout: {type: duration, unit: s, max: 9m}      # the search covers the last ten minutes
units: [holdfast-collector.service]
operations: [main, verify]
