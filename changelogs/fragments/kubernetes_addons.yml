---
minor_changes:
  - >-
    ``kubernetes_apps_addons`` installs cert-manager, External Secrets, kube-state-metrics, MetalLB, external-dns, Argo CD, Istio, Flagger,
    the Vertical Pod Autoscaler's recommender and an NFS storage class from their upstream charts, connected to the site's services.
