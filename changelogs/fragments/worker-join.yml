---
bugfixes:
  - A new Kubernetes worker waits until the Node of the lost host with its name is no longer ``Ready``.
  - A worker that replaces a lost one at another address gets its serving certificate.
minor_changes:
  - Kubernetes is deployed after the registry.
