---
bugfixes:
  - The ``logs`` command now fails if no host is reachable, instead of reporting no log records.
