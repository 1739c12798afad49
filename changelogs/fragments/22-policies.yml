---
minor_changes:
  - "kubernetes_content - ``site_network_policies: true`` enforces network policies, with kube-network-policies from the mirror."
  - "kubernetes_node - with ``kubernetes_node_runtime: crun`` pods can have a user namespace of their own."
  - mirror - ``build.edit`` of the lock file replaces texts in a source file.
