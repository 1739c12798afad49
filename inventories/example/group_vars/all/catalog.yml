---
# An application on Kubernetes: a product search. Replace it with your own.
kubernetes_content_namespaces:
  catalog:
    pod_security: {enforce: restricted}
    quota: {requests.cpu: 8, requests.memory: 16Gi, pods: 50}
    access: {edit: ["sso:/developers"]}
    allow:
      web: {podSelector: {matchLabels: {app: catalog}}, ingress: [{ports: [{port: 8080}]}]}

# Each entry becomes a Secret. `secret` names a user from that service's file, and `create` adds one.
kubernetes_apps_credentials:
  - {namespace: catalog, name: database, secret: postgresql/catalog_rw, database: catalog}
  - {namespace: catalog, name: search, secret: elasticsearch/catalog}
  - {namespace: catalog, name: graph, secret: neo4j/catalog}
  - {namespace: catalog, name: events, secret: kafka/catalog}
  - {namespace: catalog, name: models, create: ollama/catalog}
  - {namespace: catalog, name: pictures, create: object_store/catalog}

kubernetes_apps_releases:
  catalog:
    chart: oci://charts.example.org/catalog
    version: 1.0.0
    values: {replicas: 3, host: catalog.example.org}
