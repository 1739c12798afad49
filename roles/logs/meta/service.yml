---
# What the rest of the house knows of the site's logs. Every host sends its lines to Elasticsearch; members of this service keep order there.
title: Logs and traces
tier: data
kind: stateless
after: [elasticsearch]
secrets:
  writer: {length: 32, rotation: alternate}    # what each host sends its lines with
  reader: {length: 32, rotation: alternate}    # what Jaeger reads traces with
  keeper: {length: 32, rotation: alternate}    # what reads all, and removes what is old
connects: {elasticsearch: http}
reads: [elasticsearch/admin]
types:
  logs_keep: {type: map, values: {type: duration, unit: d}}
  logs_max_size: {type: size, unit: B, min: 1GiB, allow: [unlimited]}
  logs_replicas: {type: count}
units: []
verbs: [main, verify, rotate]
