---
# Retention by tier, in days or with a unit such as 12w: `short` is debug logs, `audit` logins and sudo, `long` all other logs, and
# `traces`. A tier that is left out keeps its default.
logs_keep: {short: 7, long: 30, audit: 365, traces: 7}

# Disk space for all logs and traces with their replicas, such as 200GiB. Above it the oldest days are deleted early, except audit logs.
logs_max_size: unlimited

# Number of replicas of each index. A change also applies to existing indices.
logs_replicas: 1

# Members of Elasticsearch: `name` and `address` each. By default those of the site.
logs_elasticsearch_members: "{{ lookup('holdfast.platform.hosts', 'elasticsearch') }}"

# Rotation
# --------
# Phase that the verb `rotate` carries out; playbooks/rotate.yml sets it.
logs_rotation_phase: "{{ rotation_phase | default('added') }}"
