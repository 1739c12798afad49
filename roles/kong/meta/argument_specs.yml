---
argument_specs:
  main:
    short_description: Deploy Kong
    description: The variables of defaults/main.yml, with their types.
    options:
      kong_version:
        description: 'Version or series to pin installations and upgrades to, quoted: "3.9.3" or "3.9". Empty allows the latest.
          Only the `upgrade` playbook changes an installed version.'
        type: raw
        version_added: 1.0.0
        default: ''
      kong_repository_fingerprint:
        description: Fingerprint of the key that signs the vendor's repository, which is used only if this is set. Each minor
          version has its own key.
        type: str
        version_added: 1.0.0
        default: ''
      kong_repository:
        description: 'The apt repository for hosts that have no other source for the package: `uris`, `suites`, `components`,
          `key` (armored, or its URL) and the key''s `fingerprint`. Defaults to the vendor''s repository for the minor version
          in kong_version, or for 3.9. An empty mapping turns it off.'
        type: dict
        version_added: 1.0.0
      kong_services:
        description: Services by name, each with its backends (a `service` of this site, or servers in `to`), `routes` and
          `plugins`. See docs/services/kong.md for all keys.
        type: dict
        default: {}
      kong_consumers:
        description: Consumers by name, each with the secrets that it authenticates with and its `groups`.
        type: dict
        default: {}
      kong_certificates:
        description: Custom certificates under any name, each with `names`, `certificate` and `key`.
        type: dict
        default: {}
      kong_names:
        description: Additional DNS names and IP addresses for the certificate from the site CA, such as a virtual IP.
        type: list
        elements: str
        default: []
      kong_plugins:
        description: Global plugins with their settings.
        type: dict
        default: {}
      kong_deck_files:
        description: decK files with additional entities, as paths or glob patterns relative to the inventory.
        type: list
        elements: str
        default: []
      kong_deck_env:
        description: Values of the environment variables that the decK files refer to, by name, such as DECK_OFFICE_KEY.
        type: dict
        default: {}
      kong_trusted_ips:
        description: Addresses and networks of proxies in front of Kong. Their X-Real-IP and X-Forwarded-* headers are trusted.
        type: list
        elements: str
        default: []
      kong_admin_remote:
        description: Whether the Admin API also listens on the host's address. Clients need a certificate from the site's
          CA and a firewall rule.
        type: bool
        default: false
      kong_settings:
        description: Additional kong.conf settings by name. Settings that the role depends on are rejected.
        type: dict
        default: {}
      kong_hybrid:
        description: Whether to use hybrid mode. Hosts with a database become control planes and proxy no requests. They configure
          the other hosts, the data planes.
        type: bool
        default: false
  verify:
    short_description: Verify Kong's health and configuration
    description: Read-only. Uses the variables of the main entry point.
    options: {}
  upgrade:
    short_description: Upgrade Kong to the latest version that kong_version allows
    description: Uses the variables of the main entry point. Upgrades one member at a time, and only while all others are
      serving.
    options: {}
