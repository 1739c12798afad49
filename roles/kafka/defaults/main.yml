---
# Topics and users
# ----------------
# Topics by name, each with `partitions` (default 3), `replicas` (default 3) and Kafka's topic `settings`. `state: absent` deletes one.
kafka_topics: {}

# Users by name, each with a `secret`, its `acls`, such as [{topic: orders, operations: [read]}], and a `quota`, such as {producer_byte_rate: 1048576}.
kafka_users: {}

# Members
# -------
# Hosts that store partitions. By default, all hosts of the service.
kafka_brokers: "{{ lookup('holdfast.platform.hosts', 'kafka') | map(attribute='name') }}"

# Hosts that form the controller quorum: three or five. By default, all hosts of the service.
kafka_controllers: "{{ lookup('holdfast.platform.hosts', 'kafka') | map(attribute='name') }}"

# Size of the Java heap, in MiB or with a unit. Kafka uses the host's other memory as page cache.
kafka_heap: 1024

# Further server settings, such as {log.retention.hours: 72}. A change restarts the members one at a time.
kafka_settings: {}

# Moving partitions
# -----------------
# Bytes per second that each broker may use to copy partitions when a broker is added or removed, as a number or with a unit.
kafka_move_throttle: 50MiB

# How long a run waits for moving partitions, in seconds or with a unit. They keep moving after that, and the next run waits again.
kafka_move_timeout: 1h

# Member that `remove` removes from the cluster, whether running or dead. Set by `holdfast remove HOST`.
kafka_remove_member: "{{ remove_host | default('') }}"

# Backup and restore
# ------------------
# Schedule of the backups of topics, ACLs, quotas and offsets, as a systemd.time(7) calendar expression.
kafka_backup_calendar: hourly

# Number of backups to keep for each period.
kafka_backup_keep: {hourly: 24, daily: 7, weekly: 4, monthly: 12}

# Backup to restore: a backup ID, or a time (the latest backup before it). An empty string selects the latest backup.
# `holdfast restore kafka --to TIME` sets it.
kafka_restore_time: ""

# Consumer groups that a restore returns to the backup's offsets. Other groups get only those that they lack.
kafka_restore_groups: []

# Standby site
# ------------
# Size of MirrorMaker's heap, in MiB or with a unit. It runs on one broker of the standby.
kafka_standby_heap: 1024

# How long a planned failover waits for the last records, in seconds or with a unit. Neither site takes records meanwhile.
kafka_failover_timeout: 120

# Phase that the `failover` operation performs; playbooks/failover.yml sets it.
kafka_failover_phase: "{{ failover_phase | default('plan') }}"

# Whether a failover loses no record; `holdfast failover --planned` sets it.
kafka_failover_planned: "{{ failover_planned | default(false) }}"

# Whether the other site is known to be off; `holdfast failover --fenced` sets it.
kafka_failover_fenced: "{{ failover_fenced | default(false) }}"

# Release
# -------
# Exact Kafka release, such as 4.3.2. Set it in group_vars/all. If empty, the lock file decides. A member with data keeps its version until an upgrade.
kafka_version: ""

# URL of a web server that serves the mirror directory. If empty, the controller uploads the archive.
kafka_mirror_url: ""

# Whether `upgrade` also enables the release's new features and metadata format, which cannot be undone.
kafka_upgrade_finalize: false

# Rotation
# --------
# Time for which an old password stays valid after the applications have received the new one, in seconds or with a unit such as 1h.
kafka_rotation_drain: 60

# Phase that the `rotate` operation performs; playbooks/rotate.yml sets it.
kafka_rotation_phase: "{{ rotation_phase | default('added') }}"

# Whether to break the lock of a rotation whose controller is known to be dead; `holdfast rotate SECRET -e rotate_take_over=true` sets it.
kafka_rotation_take_over: "{{ rotate_take_over | default(false) }}"
