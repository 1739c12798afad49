---
# Service descriptor for the site's logs. Every host ships its logs to Elasticsearch, and the members of this service manage the indices.
title: Logs and traces
tier: data
kind: stateless
after: [elasticsearch]
secrets:
  writer: {length: 32, rotation: alternate}    # for hosts to send logs
  reader: {length: 32, rotation: alternate}    # for Grafana to read logs
  jaeger: {length: 32, rotation: alternate}    # for Jaeger to read and write traces
  keeper: {length: 32, rotation: alternate}    # for reading everything and deleting expired indices
connects: {elasticsearch: http}
reads: [elasticsearch/admin]
types:
  logs_keep: {type: map, values: {type: duration, unit: d}}
  logs_max_size: {type: size, unit: B, min: 1GiB, allow: [unlimited]}
  logs_replicas: {type: count}
units: []
operations: [main, verify, rotate]
