---
# Service descriptor for the Kubernetes nodes that take requests from the site's edge. kubernetes_apps runs Traefik on them.
title: Kubernetes gateway
tier: app
kind: stateless
after: [kubernetes_node]
ports:
  https: {number: 30443}      # a NodePort
flows:
  - {from: [nginx, kong, kubernetes_gateway, admin], to: https}
certificates:
  gateway: {owner: kubernetes-gateway, group: kubernetes-gateway, usage: [server], names: [gateway], ports: [https]}
probe: {port: https, path: /-/ready}
units: [kubernetes-gateway.service]
connect: {ports: [https]}
operations: [main, verify]
