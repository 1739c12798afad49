---
argument_specs:
  main:
    short_description: Run Keycloak across zones, on the site's PostgreSQL
    version_added: 1.0.0
    description: The variables of defaults/main.yml, with their types.
    options:
      keycloak_members:
        type: list
        elements: dict
        description: Hosts of the cluster, each with `name`, `address`, `zone` and `fqdn`. Defaults to the group `keycloak`.
      keycloak_url:
        type: str
        description: The address that browsers and applications use, which is also the issuer of all tokens. Changing it invalidates
          them. Defaults to the members' common name and port.
        default: https://keycloak.<site_domain | default('internal')>:<lookup('holdfast.platform.port', 'keycloak', 'https')>
      keycloak_proxies:
        type: list
        elements: str
        description: Addresses or networks of the reverse proxies whose X-Forwarded headers are trusted. Defaults to the site's
          nginx and Kong hosts.
      keycloak_version:
        description: Exact version, such as 26.7.3. If empty, the lock file decides. A running cluster keeps its version until
          an upgrade.
        type: str
        default: ''
      keycloak_mirror_url:
        description: Mirror URL for the Keycloak archive. If empty, the controller uploads it.
        type: str
        default: ''
      keycloak_providers:
        type: list
        elements: path
        description: Paths on the members of JAR files with themes or extensions.
        default: []
      keycloak_heap:
        type: raw
        description: Maximum size of the Java heap. The process needs about 400 MiB more.
        default: 1GiB
      keycloak_java_options:
        type: list
        elements: str
        description: Additional options for the JVM.
        default: []
      keycloak_settings:
        description: Additional server options, by their names in keycloak.conf. Options that the cluster depends on are rejected.
        type: dict
        default: {}
      keycloak_realms:
        description: Realms by name, each with Keycloak's own fields, and `roles`, `groups`, `clients`, `clientScopes` and
          `identityProviders` as mappings. `file` names a realm export.
        type: dict
        default: {}
      keycloak_restore_time:
        description: Time to restore the database to. An empty string selects the latest state. `holdfast restore keycloak
          --to TIME` sets it.
        type: str
        default: ''
      keycloak_key_publication:
        type: raw
        description: How long a new signing key is published before it signs. Applications must reload the realm's keys within
          this time.
        default: 10m
      keycloak_key_retirement:
        type: raw
        description: How long the previous signing key stays valid. With `tokens`, the longest lifespan of an access token.
        default: tokens
      keycloak_rotation_phase:
        type: str
        description: Phase that the `rotate` operation performs; playbooks/rotate.yml sets it.
        choices:
          - added
          - verified
          - switched
          - drained
          - retired
        default: added
      keycloak_rotation_take_over:
        type: bool
        description: Whether to break the lock of a rotation whose controller is known to be dead; `holdfast rotate SECRET
          -e rotate_take_over=true` sets it.
        default: false
  verify:
    short_description: Check a Keycloak cluster
    description: Takes the variables of the main entry point. Read-only.
    options: {}
  restore:
    short_description: Restore Keycloak's database to an earlier time
    description: Takes the variables of the main entry point. The other databases keep running, and the previous one is kept.
    options: {}
  rotate:
    short_description: Rotate Keycloak's secrets and signing keys
    description: Takes the variables of the main entry point. Safe to rerun.
    options: {}
  upgrade:
    short_description: Upgrade the Keycloak members
    description: Takes the variables of the main entry point. Stops all members unless Keycloak allows a rolling upgrade.
    options: {}
  drill:
    short_description: Test the backups of Keycloak's database
    description: Takes the variables of the main entry point. Restores to a temporary server on a PostgreSQL member, and removes
      it.
    options: {}
