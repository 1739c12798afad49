---
bugfixes:
  - The ``logs`` and ``remove`` commands now fail if no host is reachable, instead of reporting success.
