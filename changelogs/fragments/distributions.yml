---
minor_changes:
  - Hosts can run Debian testing, and Debian 12 for some services (``site_distribution``). Support for Ubuntu 24.04 and 26.04 is untested.
  - A service whose packages are too old on a host is refused by name, with the vendor's repository.
  - "``redis_flavor: valkey`` runs Valkey in place of Redis."
  - "``holdfast lab up --distro`` and ``DISTRO=`` select the distribution of lab hosts, also per pool."
bugfixes:
  - The ``base`` role applies SSH settings on hosts with socket-activated SSH.
  - The firewall of a Debian 13 host no longer crashes ``nft`` 1.0.6, which upstream's kube-proxy image uses.
