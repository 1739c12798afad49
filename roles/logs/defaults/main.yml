---
# Retention by tier, in days or with a unit such as 12w: `short` for debug logs, `audit` for logins and sudo, `long` for all other logs, and
# `traces`. An omitted tier keeps its default.
logs_keep: {short: 7, long: 30, audit: 365, traces: 7}

# Disk space limit for all logs and traces including replicas, such as 200GiB. Above it, the oldest days are deleted early, except audit logs.
logs_max_size: unlimited

# Number of replicas of each index. A change also applies to existing indices.
logs_replicas: 1

# Elasticsearch members, each with `name` and `address`. Defaults to the site's members.
logs_elasticsearch_members: "{{ lookup('holdfast.platform.hosts', 'elasticsearch') }}"

# Rotation
# --------
# Rotation phase that the `rotate` entry point runs. Set by playbooks/rotate.yml.
logs_rotation_phase: "{{ rotation_phase | default('added') }}"
