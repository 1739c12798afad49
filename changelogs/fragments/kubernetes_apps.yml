---
major_changes:
  - The new service ``kubernetes_apps`` installs Helm releases and plain manifests from the inventory, gives namespaces credentials that rotate, and lets
    Prometheus scrape pods. The new service ``kubernetes_gateway`` routes the site's edge to the cluster through Traefik.
minor_changes:
  - With ``delivers`` in its descriptor, a service takes part in the rotation of every secret.
bugfixes:
  - Kubernetes objects can contain emoji and other characters outside the Basic Multilingual Plane.
  - In manifests and other files that the inventory refers to, ``53:53`` is a string instead of a base 60 number, and ``0o644`` is a number.
