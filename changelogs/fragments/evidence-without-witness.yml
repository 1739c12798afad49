---
bugfixes:
  - The ``evidence`` playbook now fails if no host is reachable, because it cannot detect a truncated audit log without one.
