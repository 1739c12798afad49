---
# Service descriptor for Loki, which stores the logs of all hosts.
title: Loki
tier: data
kind: replicated
after: [base, object_store]
ports:
  http: {number: 3100}
  grpc: {number: 9095, closed: true}
  gossip: {number: 7946, closed: true}
flows:
  - {from: loki, to: http}
  - {from: loki, to: grpc}
  - {from: loki, to: gossip}
certificates:
  loki: {owner: loki, usage: [server, client], names: [loki], ports: [http, grpc, gossip]}
connects: {object_store: s3}
reads: [object_store/loki]
metrics: {port: http}
probe: {port: http, path: /ready}
types:
  loki_keep: {type: map, values: {type: duration, unit: d}}
  loki_remove_timeout: {type: duration, unit: s, min: 1s}
units: [loki.service]
operations: [main, verify, upgrade, remove]
