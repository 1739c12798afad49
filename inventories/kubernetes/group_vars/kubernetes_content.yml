---
# Lab hosts share two cores and one kernel, whose conntrack table belongs to the lab machine.
kubernetes_content_conntrack: {maxPerCore: 0, min: 0, tcpEstablishedTimeout: 0s, tcpCloseWaitTimeout: 0s}
kubernetes_content_metrics_replicas: 1

# An example tenant namespace.
kubernetes_content_namespaces:
  shop:
    quota: {requests.cpu: 2, requests.memory: 1Gi, pods: 20}
    limits: {defaultRequest: {cpu: 10m, memory: 32Mi}, default: {memory: 128Mi}}
    allow:
      web: {podSelector: {matchLabels: {app: web}}, ingress: [{ports: [{port: 8080}]}]}
    disruption_budgets:
      web: {selector: {matchLabels: {app: web}}, maxUnavailable: 1}
    autoscalers:
      web: {minReplicas: 2, maxReplicas: 4}
