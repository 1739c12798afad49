---
# Members
# -------
# Hosts that run Loki, each with `name`, `address` and `zone`. Defaults to the group `loki`.
loki_members: "{{ lookup('holdfast.platform.hosts', 'loki') }}"

# API port. Clients must present a certificate from the site CA.
loki_port: "{{ lookup('holdfast.platform.port', 'loki', 'http') }}"

# Version
# -------
# Version or series of Loki 3 to pin installations and upgrades to, quoted: "3.7.6", "3.7" or "3". Only the `upgrade` playbook changes an installed
# version, and a new member always gets the version of the others.
loki_version: "3"

# The apt repository for hosts that have no other source for the package: `uris`, `suites`, `components`, `key` (armored, or its URL) and the key's
# `fingerprint`. An empty mapping turns it off.
loki_repository:
  uris: https://apt.grafana.com
  suites: stable
  components: main
  key: https://apt.grafana.com/gpg.key
  fingerprint: B53AE77BADB630A683046005963FA27710458545

# Storage
# -------
# Log storage, in the format of Loki's `common.storage`: {filesystem: {...}} for a directory that all members share, or {s3: {...}}.
# {object_store: BUCKET} selects a bucket of the site's object store.
loki_storage: {}

# Retention by tier, in days or with a unit such as 12w: `short` for debug logs, `audit` for logins and sudo, `long` for all other logs. An
# omitted tier keeps its default.
loki_keep: {short: 7, long: 30, audit: 365}

# Additional settings, in the format of Loki's configuration file.
loki_settings: {}

# Removal
# -------
# Member that `remove` removes from the ring, whether running or dead. Set by `holdfast remove HOST`.
loki_remove_member: "{{ remove_host | default('') }}"

# Timeout for a running member to flush its logs to storage, in seconds or with a unit such as 30m.
loki_remove_timeout: 600
