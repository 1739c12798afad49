---
# Service descriptor for the Helm releases, add-ons and credentials of a Kubernetes cluster. It runs on control plane nodes.
title: Kubernetes applications
tier: app
kind: stateless
after: [kubernetes_content, kubernetes_gateway, registry, consul, elasticsearch, kafka, keycloak, object_store, ollama, postgresql, rabbitmq, redis, vault]
delivers: {variable: kubernetes_apps_credentials, to: kubernetes_node}
binaries: [helm]
types:
  kubernetes_apps_restart_timeout: {type: duration, unit: s}
units: []
operations: [main, verify, rotate]
last: [rotate]    # services must accept a new value before pods use it
