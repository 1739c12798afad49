---
# Members
# -------
# Hosts that run Loki, each with `name`, `address` and `zone`. Defaults to the group `loki`.
loki_members: "{{ lookup('holdfast.platform.hosts', 'loki') }}"

# API port. Clients must present a certificate from the site CA.
loki_port: "{{ lookup('holdfast.platform.port', 'loki', 'http') }}"

# Storage
# -------
# Log storage, in the format of Loki's `common.storage`: {filesystem: {...}} for a directory that all members share, or {s3: {...}}.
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
