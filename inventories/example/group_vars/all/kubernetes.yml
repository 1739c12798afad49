---
kubernetes_node_pull: true       # the cluster's own images come from their registries
site_network_policies: true      # declared namespaces deny what they do not allow

# The gateway (Traefik), Velero and the scraping of pods need no entry.
kubernetes_apps_addons:
  local-path-provisioner: {}
  kube-state-metrics: {}
  cert-manager: {options: {role: apps}}
  external-secrets: {options: {namespaces: [catalog]}}
