---
# Ollama lab: a model server in each of three zones, behind nginx. See docs/site.md.
plugin: holdfast.platform.site
name: ollama
domain: ollama.internal
lab: true
network: 10.91.0.0/16
admin: [10.91.1.1, 10.91.2.1, 10.91.3.1]      # the zone gateways, which are the lab machine
backups: false
zones:
  a: {cidr: 10.91.1.0/24}
  b: {cidr: 10.91.2.0/24}
  c: {cidr: 10.91.3.0/24}
pools:
  edge:
    tier: edge
    services: [nginx]
    generate: {zones: [a], per_zone: 1, first: 11}              # edge-a1 is 10.91.1.11
  app:
    tier: app
    services: [ollama]
    generate: {zones: [a, b, c], per_zone: 1, first: 101}       # app-a1 is 10.91.1.101
