---
# Package
# -------
# Version or series to pin installations and upgrades to, quoted: "3.9.3" or "3.9". Empty allows the latest. Only the `upgrade` playbook changes an
# installed version.
kong_version: ""

# Fingerprint of the key that signs the vendor's repository, which is used only if this is set. Each minor version has its own key.
kong_repository_fingerprint: ""

# The apt repository for hosts that have no other source for the package: `uris`, `suites`, `components`, `key` (armored, or its URL) and the key's
# `fingerprint`. Defaults to the vendor's repository for the minor version in kong_version, or for 3.9. An empty mapping turns it off.
kong_repository: "{{ __kong_vendor_repository }}"

# Entities
# --------
# Services by name, each with its backends (a `service` of this site, or servers in `to`), `routes` and `plugins`. See docs/services/kong.md for all keys.
kong_services: {}

# Consumers by name, each with the secrets that it authenticates with and its `groups`.
kong_consumers: {}

# Custom certificates under any name, each with `names`, `certificate` and `key`.
kong_certificates: {}

# Additional DNS names and IP addresses for the certificate from the site CA, such as a virtual IP.
kong_names: []

# Global plugins with their settings.
kong_plugins: {}

# decK files with additional entities, as paths or glob patterns relative to the inventory.
kong_deck_files: []

# Values of the environment variables that the decK files refer to, by name, such as DECK_OFFICE_KEY.
kong_deck_env: {}

# Server
# ------
# Addresses and networks of proxies in front of Kong. Their X-Real-IP and X-Forwarded-* headers are trusted.
kong_trusted_ips: []

# Whether the Admin API also listens on the host's address. Clients need a certificate from the site's CA and a firewall rule.
kong_admin_remote: false

# Additional kong.conf settings by name. Settings that the role depends on are rejected.
kong_settings: {}

# Whether to use hybrid mode. Hosts with a database become control planes and proxy no requests. They configure the other hosts, the data planes.
kong_hybrid: false
