---
# What the rest of the house knows of the program that sends each host's lines to where the site keeps them.
title: Collector of logs and traces
kind: stateless
everywhere: [logs, loki]
after: [base, logs, loki]
ports:
  metrics: {number: 8889, beside: [prometheus]}      # what programs of this host count, and have told it
  otlp: {number: 4318, closed: true, beside: [jaeger, prometheus]}      # for programs on the host itself, and in its pods
  otlp_grpc: {number: 4317, closed: true, beside: [jaeger, prometheus]}
flows:
  - {from: pods, to: otlp}
  - {from: pods, to: otlp_grpc}
certificates:
  collector: {owner: root, usage: [server, client], ports: [metrics]}    # as a client, to Loki
connects: {elasticsearch: http, loki: http}
reads: [logs/writer]
metrics: {port: metrics}
programs: [collector]
logs: {units: [holdfast-collector.service]}
types:
  collector_slow: {type: duration, unit: ms}
  collector_queue: {type: size, unit: MiB, min: 1MiB}
  collector_verify_timeout: {type: duration, unit: s, max: 9m}      # the search covers the last ten minutes
units: [holdfast-collector.service]
verbs: [main, verify]
