---
title: Kubernetes nodes
panels:
  - title: Nodes not ready
    description: These nodes accept no new pods, and their existing pods are evicted.
    unit: count
    query: sum by (host) (holdfast_kubernetes_node_ready{zone=~"$zone"} == bool 0)
    site: true
  - title: Container restarts
    description: Container restarts in the last 30 minutes.
    unit: count
    query: sum by (namespace, pod) (increase(holdfast_kubernetes_restarts_total{zone=~"$zone"}[30m]))
  - title: Running pods
    description: The limit is 110 pods per node, unless you have changed it.
    unit: count
    query: max by (host) (kubelet_running_pods{zone=~"$zone"})
