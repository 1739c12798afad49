---
# What is served
# --------------
# Services by name, each with who answers (`service` of this site, or servers in `to`), `routes` and `plugins`. docs/services/kong.md has all keys.
kong_services: {}

# Who may ask, by name: each with the secrets that it logs in with, and its `groups`.
kong_consumers: {}

# Certificates of the site's own, by any name: `names`, `certificate` and `key` each.
kong_certificates: {}

# Further names and addresses by which clients know Kong, such as a shared address: the site's certificate gets them.
kong_names: []

# Plugins that concern every request, with their settings.
kong_plugins: {}

# decK files whose entities are served too: paths or glob patterns, relative to the inventory.
kong_deck_files: []

# Values of the environment variables that the decK files refer to, by name, such as DECK_OFFICE_KEY.
kong_deck_env: {}

# The program
# -----------
# Addresses and networks of proxies in front of Kong. Their X-Real-IP and X-Forwarded-* headers are trusted.
kong_trusted_ips: []

# Whether the Admin API also listens on the host's address. Clients need a certificate from the site's CA and a firewall rule.
kong_admin_remote: false

# Other settings of kong.conf, by name. What the role stands on is refused.
kong_settings: {}

# Whether hosts with a database only tell the others what to serve, which need none, and answer no requests themselves (Kong's hybrid mode).
kong_hybrid: false
