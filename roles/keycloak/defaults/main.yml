---
# Members
# -------
# Hosts of the cluster, each with `name`, `address`, `zone` and `fqdn`.
keycloak_members: "{{ lookup('holdfast.platform.hosts', 'keycloak') }}"

# The address that browsers and applications use, which is also the issuer of all tokens. Changing it invalidates them.
keycloak_url: "https://keycloak.{{ site_domain | default('internal') }}:{{ lookup('holdfast.platform.port', 'keycloak', 'https') }}"

# Addresses or networks of the reverse proxies whose X-Forwarded headers are trusted.
keycloak_proxies: "{{ (lookup('holdfast.platform.hosts', 'nginx') + lookup('holdfast.platform.hosts', 'kong')) | map(attribute='address') | unique }}"

# Software
# --------
# Exact version, such as 26.7.3. If empty, the lock file decides. A running cluster keeps its version until an upgrade.
keycloak_version: ""

# Mirror URL for the Keycloak archive. If empty, the controller uploads it.
keycloak_mirror_url: ""

# Paths on the members of JAR files with themes or extensions.
keycloak_providers: []

# Settings
# --------
# Maximum size of the Java heap. The process needs about 400 MiB more.
keycloak_heap: 1GiB

# Additional options for the JVM.
keycloak_java_options: []

# Additional server options, by their names in keycloak.conf. Options that the cluster depends on are rejected.
keycloak_settings: {}

# Realms
# ------
# Realms by name, each with Keycloak's own fields, and `roles`, `groups`, `clients`, `clientScopes` and `identityProviders` as mappings.
# `file` names a realm export.
keycloak_realms: {}

# Restore
# -------
# Time to restore the database to. An empty string selects the latest state. `holdfast restore keycloak --to TIME` sets it.
keycloak_restore_time: ""

# Rotation
# --------
# How long a new signing key is published before it signs. Applications must reload the realm's keys within this time.
keycloak_key_publication: 10m

# How long the previous signing key stays valid. With `tokens`, the longest lifespan of an access token.
keycloak_key_retirement: tokens

# Phase that the `rotate` operation performs; playbooks/rotate.yml sets it.
keycloak_rotation_phase: "{{ rotation_phase | default('added') }}"

# Whether to break the lock of a rotation whose controller is known to be dead; `holdfast rotate SECRET -e rotate_take_over=true` sets it.
keycloak_rotation_take_over: "{{ rotate_take_over | default(false) }}"
