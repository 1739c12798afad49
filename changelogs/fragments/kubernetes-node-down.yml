---
bugfixes:
  - The Kubernetes restore drill, ``drain`` and ``undrain`` now run while the first control plane node is unreachable.
