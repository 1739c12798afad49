---
# Members
# -------
# Hosts that run Loki, with `name`, `address` and `zone` each. By default the group `loki`.
loki_members: "{{ lookup('holdfast.platform.hosts', 'loki') }}"

# Port of the API. Nobody gets an answer there without a certificate of the site.
loki_port: "{{ lookup('holdfast.platform.port', 'loki', 'http') }}"

# Lines
# -----
# Where lines are kept, as Loki writes it under `common.storage`: {filesystem: {...}} for a directory that all members share, or {s3: {...}}.
loki_storage: {}

# Retention by tier, in days or with a unit such as 12w: `short` is debug logs, `audit` logins and sudo, `long` all other logs. A tier that
# is left out keeps its default.
loki_keep: {short: 7, long: 30, audit: 365}

# Further settings, as Loki writes them.
loki_settings: {}

# Removal
# -------
# Member that `remove` takes out of the ring, dead or alive. `holdfast remove HOST` sets it.
loki_remove_member: "{{ remove_host | default('') }}"

# How long a running member may take to flush its logs to the storage, in seconds or with a unit such as 30m.
loki_remove_timeout: 600
