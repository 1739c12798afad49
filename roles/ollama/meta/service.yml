---
# Service descriptor of Ollama. It has neither TLS nor logins, so an HAProxy on each host adds both.
title: Ollama
tier: app
kind: stateless
after: [base]
ports:
  api: {number: 11443}
  server: {number: 11434, closed: true}      # localhost only
flows:
  - {from: [nginx, kong, ollama, tier/app, admin], to: api}
secrets:
  admin: {length: 32, rotation: dual}        # the key with which Holdfast lists the models
certificates:
  ollama: {owner: root, usage: [server, client], names: [ollama], ports: [api]}
login: {port: api, path: /api/version, auth: bearer}
probe: {port: api, path: /}
accounts: {rotation: dual}
inputs:
  ollama_users: {secret: str}
provides:
  secret: {rotation: dual}
  variables:
    ollama_users: {$user: {secret: $secret}}
binaries: [ollama]
types:
  ollama_pull_timeout: {type: duration, unit: s, min: 1s}
  ollama_rotation_drain: {type: duration, unit: s}
logs: {units: [ollama.service, holdfast-ollama-proxy.service]}
units: [ollama.service, holdfast-ollama-proxy.service]
connect:
  ports: [api]
  users: ollama_users
operations: [main, verify]
