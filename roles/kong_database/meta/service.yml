---
# What the rest of the house knows of the way from Kong to its database. Hosts of Kong that have this service have a database.
title: Kong's database
tier: edge
kind: stateless
after: [postgresql]
ports:
  database: {number: 8432, closed: true}       # on this host alone
secrets:
  password: {length: 32, rotation: alternate}  # what Kong logs in with
uses:
  postgresql: {secret: password}
connects: {postgresql: leader}
logs: {units: [holdfast-kong-database.service]}
units: [holdfast-kong-database.service]
verbs: [main, verify, rotate]
