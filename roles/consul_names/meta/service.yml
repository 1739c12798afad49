---
# What the rest of the house knows of the names below `consul`, which every host of a site with Consul can look up.
title: Consul's names
kind: stateless
everywhere: true
after: [consul]
connects: {consul: [dns, dns_tcp]}
units: [holdfast-consul-names.service]
verbs: [main, verify]
