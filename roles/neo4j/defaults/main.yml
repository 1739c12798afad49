---
# Users
# -----
# Users by name, each with a `secret`. In the community edition, every user is an administrator.
neo4j_users: {}

# Time for which an old password stays valid after the applications have received the new one, in seconds or with a unit such as 10m.
neo4j_rotation_drain: 60

# Server
# ------
# Size of the Java heap, in MiB or with a unit.
neo4j_heap: 1024

# Size of the cache for the graph and its indexes, in MiB or with a unit.
neo4j_page_cache: 1024

# Further settings, such as {db.transaction.timeout: 60s}. A change restarts the server.
neo4j_settings: {}

# Exact Neo4j release, such as 5.26.30. Set it in group_vars/all. If empty, the lock file decides. A server with data keeps its version until an upgrade.
neo4j_version: ""

# URL of a web server that serves the mirror directory. If empty, the controller uploads the archive.
neo4j_mirror_url: ""

# Backup and restore
# ------------------
# Backup schedule, as a systemd.time(7) calendar expression. The server is stopped during a backup.
neo4j_backup_calendar: "03:00"

# Number of backups to keep for each period.
neo4j_backup_keep: {daily: 7, weekly: 4, monthly: 12}

# Backup to restore: a backup ID, or a time (the latest backup before it). An empty string selects the latest backup.
# `holdfast restore neo4j --to TIME` sets it.
neo4j_restore_time: ""
