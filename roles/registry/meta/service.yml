---
# Service descriptor for the registry of container images and Helm charts, which runs Distribution.
title: Registry
tier: ops
kind: stateless
after: [base, object_store]
ports:
  pull: {number: 5043}      # read-only, without a login
  push: {number: 5044}
flows:
  - {from: [kubernetes_node, registry, admin], to: pull}
  - {from: [registry, admin, tier/app], to: push}
secrets:
  admin: {length: 32, rotation: alternate}        # the account with which Holdfast pushes
  uploads: {length: 32, rotation: replace}        # signs the state of an upload, so that any member can continue it
certificates:
  registry: {owner: docker-registry, usage: [server, client], names: [registry], ports: [pull, push]}
connects: {object_store: s3}
reads: [object_store/registry]
probe: {port: pull, path: /v2/}
inputs:
  registry_users: {secret: str, own: bool}
types:
  registry_rotation_drain: {type: duration, unit: s}
data: [/var/lib/docker-registry/docker/registry/v2/repositories/*]
logs: {units: [docker-registry.service, docker-registry-push.service]}
units: [docker-registry.service, docker-registry-push.service]
connect:
  ports: [push, pull]
  users: registry_users
  example: [helm, registry, login, "{name}:{port}", --ca-file, "{ca}", --username, "{user}"]
operations: [main, verify]
