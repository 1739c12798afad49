---
requires_ansible: ">=2.19.0"
# A second name, for hosts whose services have different modules.
plugin_routing:
  modules:
    more_hooks: {redirect: acme.ledger.hooks}
