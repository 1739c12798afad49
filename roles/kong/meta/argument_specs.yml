---
argument_specs:
  main:
    short_description: Run Kong
    description: The variables of defaults/main.yml, with their types.
    options:
      kong_services:
        description: Services by name, each with who answers (`service` of this site, or servers in `to`), `routes` and `plugins`.
          docs/services/kong.md has all keys.
        type: dict
        default: {}
      kong_consumers:
        description: 'Who may ask, by name: each with the secrets that it logs in with, and its `groups`.'
        type: dict
        default: {}
      kong_certificates:
        description: 'Certificates of the site''s own, by any name: `names`, `certificate` and `key` each.'
        type: dict
        default: {}
      kong_names:
        description: 'Further names and addresses by which clients know Kong, such as a shared address: the site''s certificate
          gets them.'
        type: list
        elements: str
        default: []
      kong_plugins:
        description: Plugins that concern every request, with their settings.
        type: dict
        default: {}
      kong_deck_files:
        description: 'decK files whose entities are served too: paths or glob patterns, relative to the inventory.'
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
        description: Other settings of kong.conf, by name. What the role stands on is refused.
        type: dict
        default: {}
      kong_hybrid:
        description: Whether hosts with a database only tell the others what to serve, which need none, and answer no requests
          themselves (Kong's hybrid mode).
        type: bool
        default: false
  verify:
    short_description: Ask Kong, and check what it serves
    description: Reads only. Takes the variables of the entry point main.
    options: {}
  upgrade:
    short_description: Bring Kong to its newest version
    description: Takes the variables of the entry point main. One member at a time, while all others serve.
    options: {}
