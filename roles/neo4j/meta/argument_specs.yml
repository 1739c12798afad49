---
argument_specs:
  main:
    short_description: Run Neo4j's community edition as a single server
    version_added: 1.0.0
    description: The variables of defaults/main.yml, with their types.
    options:
      neo4j_users:
        description: Users by name, each with a `secret`. In the community edition, every user is an administrator.
        type: dict
        default: {}
      neo4j_rotation_drain:
        description: Time for which an old password stays valid after the applications have received the new one, in seconds
          or with a unit such as 10m.
        type: raw
        default: 60
      neo4j_heap:
        description: Size of the Java heap, in MiB or with a unit.
        type: raw
        default: 1024
      neo4j_page_cache:
        description: Size of the cache for the graph and its indexes, in MiB or with a unit.
        type: raw
        default: 1024
      neo4j_settings:
        description: 'Further settings, such as {db.transaction.timeout: 60s}. A change restarts the server.'
        type: dict
        default: {}
      neo4j_version:
        description: Exact Neo4j release, such as 5.26.30. Set it in group_vars/all. If empty, the lock file decides. A server
          with data keeps its version until an upgrade.
        type: str
        default: ''
      neo4j_mirror_url:
        description: URL of a web server that serves the mirror directory. If empty, the controller uploads the archive.
        type: str
        default: ''
      neo4j_backup_calendar:
        description: Backup schedule, as a systemd.time(7) calendar expression. The server is stopped during a backup.
        type: str
        default: 03:00
      neo4j_backup_keep:
        description: Number of backups to keep for each period.
        type: dict
        default:
          daily: 7
          weekly: 4
          monthly: 12
      neo4j_restore_time:
        description: 'Backup to restore: a backup ID, or a time (the latest backup before it). An empty string selects the
          latest backup. `holdfast restore neo4j --to TIME` sets it.'
        type: str
        default: ''
  verify:
    short_description: Check the server and its backups
    description: Read-only. Fails unless the graph can be queried.
    options: {}
  backup:
    short_description: Back up the graph now
    description: The server is stopped during the dump.
    options: {}
  prepare:
    short_description: Install and configure Neo4j without starting it
    description: Afterwards, an empty host can be restored.
    options: {}
  restore:
    short_description: Replace the graph with a backup
    description: The users and the previous data are kept.
    options: {}
  drill:
    short_description: Test the latest backup
    description: Restores to a temporary server, and removes it.
    options: {}
  upgrade:
    short_description: Upgrade the server
    description: Takes a backup first.
    options: {}
