---
argument_specs:
  main:
    short_description: Run Apache Kafka across three zones
    version_added: 1.0.0
    description: The variables of defaults/main.yml, with their types.
    options:
      kafka_topics:
        description: 'Topics by name, each with `partitions` (default 3), `replicas` (default 3) and Kafka''s topic `settings`.
          `state: absent` deletes one.'
        type: dict
        default: {}
      kafka_users:
        description: 'Users by name, each with a `secret`, its `acls`, such as [{topic: orders, operations: [read]}], and
          a `quota`, such as {producer_byte_rate: 1048576}.'
        type: dict
        default: {}
      kafka_brokers:
        description: Hosts that store partitions. By default, all hosts of the service.
        type: list
        elements: str
      kafka_controllers:
        description: 'Hosts that form the controller quorum: three or five. By default, all hosts of the service.'
        type: list
        elements: str
      kafka_heap:
        description: Size of the Java heap, in MiB or with a unit. Kafka uses the host's other memory as page cache.
        type: raw
        default: 1024
      kafka_settings:
        description: 'Further server settings, such as {log.retention.hours: 72}. A change restarts the members one at a time.'
        type: dict
        default: {}
      kafka_move_throttle:
        description: Bytes per second that each broker may use to copy partitions when a broker is added or removed, as a
          number or with a unit.
        type: raw
        default: 50MiB
      kafka_move_timeout:
        description: How long a run waits for moving partitions, in seconds or with a unit. They keep moving after that, and
          the next run waits again.
        type: raw
        default: 1h
      kafka_remove_member:
        description: Member that `remove` removes from the cluster, whether running or dead. Set by `holdfast remove HOST`.
        type: str
        default: remove_host | default('')
      kafka_backup_calendar:
        description: Schedule of the backups of topics, ACLs, quotas and offsets, as a systemd.time(7) calendar expression.
        type: str
        default: hourly
      kafka_backup_keep:
        description: Number of backups to keep for each period.
        type: dict
        default:
          hourly: 24
          daily: 7
          weekly: 4
          monthly: 12
      kafka_restore_time:
        description: 'Backup to restore: a backup ID, or a time (the latest backup before it). An empty string selects the
          latest backup. `holdfast restore kafka --to TIME` sets it.'
        type: str
        default: ''
      kafka_restore_groups:
        description: Consumer groups that a restore returns to the backup's offsets. Other groups get only those that they
          lack.
        type: list
        elements: str
        default: []
      kafka_standby_heap:
        description: Size of MirrorMaker's heap, in MiB or with a unit. It runs on one broker of the standby.
        type: raw
        default: 1024
      kafka_failover_timeout:
        description: How long a planned failover waits for the last records, in seconds or with a unit. Neither site takes
          records meanwhile.
        type: raw
        default: 120
      kafka_failover_phase:
        description: Phase that the `failover` operation performs; playbooks/failover.yml sets it.
        type: str
        choices: [inspect, plan, promote, finish]
        default: plan
      kafka_failover_planned:
        description: Whether a failover loses no record; `holdfast failover --planned` sets it.
        type: bool
        default: false
      kafka_failover_fenced:
        description: Whether the other site is known to be off; `holdfast failover --fenced` sets it.
        type: bool
        default: false
      kafka_version:
        description: Exact Kafka release, such as 4.3.2. Set it in group_vars/all. If empty, the lock file decides. A member
          with data keeps its version until an upgrade.
        type: str
        default: ''
      kafka_mirror_url:
        description: URL of a web server that serves the mirror directory. If empty, the controller uploads the archive.
        type: str
        default: ''
      kafka_upgrade_finalize:
        description: Whether `upgrade` also enables the release's new features and metadata format, which cannot be undone.
        type: bool
        default: false
      kafka_rotation_drain:
        description: Time for which an old password stays valid after the applications have received the new one, in seconds
          or with a unit such as 1h.
        type: raw
        default: 60
      kafka_rotation_phase:
        description: Phase that the `rotate` operation performs; playbooks/rotate.yml sets it.
        type: str
        default: rotation_phase | default('added')
      kafka_rotation_take_over:
        description: Whether to break the lock of a rotation whose controller is known to be dead; `holdfast rotate SECRET
          -e rotate_take_over=true` sets it.
        type: bool
        default: false
  verify:
    short_description: Check the quorum and the partitions
    description: Read-only. Fails unless all members are in sync.
    options: {}
  rotate:
    short_description: Perform one phase of a rotation
    description: Applies the passwords and certificates of that phase.
    options: {}
  upgrade:
    short_description: Upgrade the members one at a time
    description: New features are enabled only with `kafka_upgrade_finalize`.
    options: {}
  remove:
    short_description: Remove a member
    description: Moves its partitions to the other brokers first.
    options: {}
  backup:
    short_description: Back up the topics, ACLs, quotas and offsets now
    description: A backup has no records.
    options: {}
  prepare:
    short_description: Install and configure Kafka without starting it
    description: Afterwards, empty hosts can be restored.
    options: {}
  restore:
    short_description: Add what a backup has and the cluster lacks
    description: Bootstraps a new cluster if all members are empty.
    options: {}
  drill:
    short_description: Test the latest backup
    description: Restores to a temporary server on one member, and removes it.
    options: {}
  failover:
    short_description: Perform one phase of a failover to this site
    description: Run by playbooks/failover.yml.
    options: {}
