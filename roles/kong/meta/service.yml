---
# Service descriptor for Kong, the API gateway.
tier: edge
kind: replicated
after: [base, kong_database, oauth2_proxy]
ports:
  https: {number: 8443}
  status: {number: 8100}
  admin: {number: 8444, closed: true}          # localhost only, unless kong_admin_remote is set
  cluster: {number: 8005, closed: true}        # control planes push the configuration to data planes
  control: {number: 8006, closed: true}        # localhost only: the proxy to the control planes
flows:
  - {from: kong, to: cluster}
  - {from: clients, to: https}
  - {from: kong, to: status}                   # a member checks that the others are ready before it stops
certificates:
  kong: {owner: kong, usage: [server, client], names: [kong], ports: [https, status]}
metrics: {port: status}
reads: [kong_database/password]                # on hosts with a database
probe: {port: status, path: /status/ready}
inputs:
  kong_certificates: {names: words, certificate: str, key: str}
packages: [kong]
logs:
  units: [holdfast-kong-control.service]
  files: [/usr/local/kong/logs/access.log, /usr/local/kong/logs/error.log]
units: [kong.service, holdfast-kong-control.service]
connect: {ports: [https]}
operations: [main, verify, upgrade]
