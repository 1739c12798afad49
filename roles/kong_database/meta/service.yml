---
# Service descriptor for the proxy between Kong and PostgreSQL. Kong uses a database on hosts that have this service.
title: Kong's database
tier: edge
kind: stateless
after: [postgresql]
ports:
  database: {number: 8432, closed: true}       # localhost only
secrets:
  password: {length: 32, rotation: alternate}  # Kong's database password
uses:
  postgresql: {secret: password}
connects: {postgresql: leader}
logs: {units: [holdfast-kong-database.service]}
units: [holdfast-kong-database.service]
operations: [main, verify, rotate]
