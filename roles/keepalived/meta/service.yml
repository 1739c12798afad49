---
# Service descriptor for keepalived, which manages virtual IPs.
title: Virtual IP
tier: app
kind: stateless
after: [base]
ports:
  vrrp: {number: 112, protocol: ip, fixed: true, closed: true}   # an IP protocol number; VRRP has no ports
flows:
  - {from: keepalived, to: vrrp}
inputs:
  keepalived_instances: {address: str, router_id: int, interface: str, check: str, port: int, path: str, ca: str}
units: [keepalived.service]
operations: [main, verify]
