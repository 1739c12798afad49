---
major_changes:
  - The new service ``registry`` holds the container images and Helm charts that the inventory declares, on disks or in the object store.
minor_changes:
  - Kubernetes nodes trust the site's registry, and use it as a mirror of ``kubernetes_node_mirrored_registries``.
