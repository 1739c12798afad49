---
minor_changes:
  - "``kong_version`` pins Kong's installations and upgrades, and ``kong_repository_fingerprint`` enables the vendor's apt repository."
bugfixes:
  - Kong older than 3.9, and a distribution without a Kong package, are refused before Kong is changed.
  - keepalived can be deployed on Debian 12, where the validation of its configuration always failed.
