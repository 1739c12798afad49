---
bugfixes:
  - The Kubernetes restore drill now runs while the first control plane node is unreachable.
