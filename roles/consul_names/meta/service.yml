---
# Service descriptor of the DNS forwarder that resolves `.consul` names on every host of a site with Consul.
title: Consul DNS
kind: stateless
everywhere: true
after: [consul]
connects: {consul: [dns, dns_tcp]}
units: [holdfast-consul-names.service]
operations: [main, verify]
