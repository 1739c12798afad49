---
bugfixes:
  - A rolling restart of Kong or of the Consul agents now stops at the first member that fails. It used to restart all of them.
