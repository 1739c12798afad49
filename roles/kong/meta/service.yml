---
# What the rest of the house knows of Kong, through which programs reach each other's interfaces.
tier: edge
kind: replicated
after: [base, kong_database]
ports:
  https: {number: 8443}
  status: {number: 8100}
  admin: {number: 8444, closed: true}          # on this host alone, unless kong_admin_remote is set
  cluster: {number: 8005, closed: true}        # where those that lead tell the others what to serve
  control: {number: 8006, closed: true}        # on this host alone, the way there
flows:
  - {from: kong, to: cluster}
  - {from: clients, to: https}
  - {from: kong, to: status}                   # before one stops, it asks whether the others serve
certificates:
  kong: {owner: kong, usage: [server, client], names: [kong], ports: [https, status]}
metrics: {port: status}
reads: [kong_database/password]                # where a host has a database
probe: {port: status, path: /status/ready}
inputs:
  kong_certificates: {names: words, certificate: str, key: str}
packages: [kong]
logs:
  units: [holdfast-kong-control.service]
  files: [/usr/local/kong/logs/access.log, /usr/local/kong/logs/error.log]
units: [kong.service, holdfast-kong-control.service]
connect: {ports: [https]}
verbs: [main, verify, upgrade]
