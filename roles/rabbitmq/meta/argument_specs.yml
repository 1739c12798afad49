---
argument_specs:
  main:
    short_description: Deploy and configure a RabbitMQ cluster
    description: The variables of defaults/main.yml, with their types.
    options:
      rabbitmq_group:
        description: Inventory group that contains the members of this cluster.
        type: str
        default: rabbitmq
      rabbitmq_members:
        description: Member hosts, each with name, address, zone and fqdn. RabbitMQ identifies them by fqdn, which cannot change.
          Defaults to the hosts in rabbitmq_group.
        type: list
        elements: dict
      rabbitmq_client_port:
        description: TLS port for client connections.
        type: int
        default: 5671
      rabbitmq_management_port:
        description: Port of the management interface.
        type: int
        default: 15671
      rabbitmq_metrics_port:
        description: Port of the Prometheus metrics endpoint.
        type: int
        default: 15691
      rabbitmq_cluster_port:
        description: Port for inter-node communication.
        type: int
        default: 25672
      rabbitmq_vhosts:
        description: Virtual hosts by name, each with its exchanges, queues, bindings, policies, limits and parameters.
        type: dict
        default: {}
      rabbitmq_users:
        description: Application users by name. Each has a `secret`, or `certificate` to log in with a client certificate, and
          can have `tags`, `limits`, `permissions` and `topic_permissions` as in M(holdfast.platform.rabbitmq_state). An alternating
          secret yields `<name>_a` and `<name>_b`, with the same permissions.
        type: dict
        no_log: false
        default: {}
      rabbitmq_definitions_files:
        description: Definitions exports (paths or patterns, relative to the inventory) whose objects are also declared. rabbitmq_vhosts
          and rabbitmq_users take precedence.
        type: list
        elements: str
        default: []
      rabbitmq_client_certificates:
        description: Whether the server verifies client certificates and lets a client log in with its certificate's common
          name as the user name.
        type: bool
        default: false
      rabbitmq_client_ca_files:
        description: PEM files (relative to the inventory) of the CAs that sign client certificates. An empty list trusts the
          site's CA.
        type: list
        elements: str
        default: []
      rabbitmq_memory:
        description: Memory high watermark, as a fraction of the host's memory. Above it, publishers are blocked until consumers catch up.
        type: float
        default: 0.4
      rabbitmq_disk_free:
        description: Free space on the data disk below which publishers are blocked, as a size such as 2GB.
        type: raw
        default: 2GB
      rabbitmq_settings:
        description: Additional rabbitmq.conf settings by name. A change causes a rolling restart. Settings that the cluster
          depends on are rejected.
        type: dict
        default: {}
      rabbitmq_plugins:
        description: Plugins to enable in addition to the management and metrics plugins.
        type: list
        elements: str
        default: []
      rabbitmq_rebalance:
        description: Whether to rebalance the queue leaders across the members after a rolling restart, an upgrade or a join.
        type: bool
        default: true
      rabbitmq_install_version:
        description: Version to install on a host without RabbitMQ, such as 4.1.8. An empty string selects the version of the
          other members, or the latest for a new cluster.
        type: str
        default: ''
      rabbitmq_khepri:
        description: Whether an upgrade migrates the metadata store from Mnesia to Khepri, on 4.2 or later. This cannot be
          undone; 4.3 requires it.
        type: bool
        default: false
      rabbitmq_admin_user:
        description: Name of the administrator. The name alternates with each rotation.
        type: str
        default: lookup('holdfast.platform.user', 'rabbitmq/admin', 'holdfast')
      rabbitmq_admin_password:
        description: Password of rabbitmq_admin_user.
        type: str
        no_log: true
        default: lookup('holdfast.platform.secret', 'rabbitmq/admin')
      rabbitmq_cookie:
        description: Erlang cookie with which the members authenticate each other.
        type: str
        no_log: true
        default: lookup('holdfast.platform.secret', 'rabbitmq/cookie')
      rabbitmq_etcd_endpoints:
        description: Base URLs of the etcd members, which hold the lock that lets only one member stop at a time. Defaults to
          the hosts in the etcd group, if there is one.
        type: list
        elements: str
      rabbitmq_etcd_user:
        description: etcd user with which a run acquires this cluster's lock.
        type: str
        default: lookup('holdfast.platform.user', 'rabbitmq/etcd', 'rabbitmq')
      rabbitmq_etcd_password:
        description: Password of rabbitmq_etcd_user in etcd.
        type: str
        no_log: true
        default: lookup('holdfast.platform.secret', 'rabbitmq/etcd')
      rabbitmq_etcd_prefix:
        description: Key prefix of rabbitmq_etcd_user in etcd.
        type: str
        default: /holdfast/rabbitmq/
      rabbitmq_backup_repositories:
        description: Backup repositories, each with name, address, port, user, known_hosts and every (the backup interval in
          seconds). An empty list disables backups. Defaults to the site's backup stores.
        type: list
        elements: dict
      rabbitmq_backup_passphrase:
        description: Passphrase that encrypts the backups.
        type: str
        no_log: true
        default: lookup('holdfast.platform.secret', 'rabbitmq/backup')
      rabbitmq_backup_ssh_key:
        description: Private key with which the members log in to the backup stores.
        type: str
        no_log: true
        default: lookup('holdfast.platform.secret', 'rabbitmq/backup_ssh')
      rabbitmq_backup_calendar:
        description: Backup schedule, as a systemd.time(7) calendar expression.
        type: str
        default: hourly
      rabbitmq_backup_keep:
        description: Number of backups to keep for each period.
        type: dict
        default:
          hourly: 24
          daily: 7
          weekly: 4
          monthly: 12
      rabbitmq_restore_time:
        description: 'Backup to restore: a backup ID, or a time (the latest backup before it). An empty string selects the latest backup.'
        type: str
        default: ''
      rabbitmq_remove_member:
        description: Member that the remove operation removes from the cluster, whether it is up or down; holdfast remove HOST sets it.
        type: str
        default: remove_host | default('')
      rabbitmq_remove_data:
        description: Whether to also delete the removed member's data. By default, the data is kept.
        type: bool
        default: false
      rabbitmq_rotation_phase:
        description: Phase that the rotate operation performs.
        type: str
        choices:
          - added
          - verified
          - switched
          - drained
          - retired
        default: added
      rabbitmq_rotation_take_over:
        description: Whether to break the lock of a rotation whose controller is known to be dead.
        type: bool
        default: false
      rabbitmq_rotation_due:
        description: Whether to renew certificates that are due for renewal.
        type: bool
        default: false
      rabbitmq_rotation_drain:
        description: Time allowed for applications to switch to the new user, in seconds or as a duration such as 10m. On timeout,
          the rotation stops; rerun it to resume.
        type: raw
        default: 600
  verify:
    short_description: Check a RabbitMQ cluster
    description: Sends a test message through a dedicated queue on each member. Takes the variables of the main entry point.
    options: {}
  rotate:
    short_description: Perform a rotation phase on a RabbitMQ cluster
    description: Takes the variables of the main entry point. Safe to rerun.
    options: {}
  backup:
    short_description: Back up the definitions of a RabbitMQ cluster now
    description: Takes the variables of the main entry point. Takes the same backup as the hourly timer on the members. Messages
      are not backed up.
    options: {}
  prepare:
    short_description: Install and configure RabbitMQ without starting it
    description: Takes the variables of the main entry point. Afterwards, empty hosts can be restored.
    options: {}
  restore:
    short_description: Restore the definitions of a RabbitMQ cluster
    description: Takes the variables of the main entry point. Restores to running members or to empty hosts.
    options: {}
  upgrade:
    short_description: Upgrade the packages of a RabbitMQ cluster to their latest versions
    description: Takes the variables of the main entry point. Takes a backup, then upgrades one member at a time.
    options: {}
  remove:
    short_description: Remove a member from a RabbitMQ cluster
    description: Takes the variables of the main entry point. The member may be down, or no longer in the inventory.
    options: {}
  drill:
    short_description: Test the latest backup of a RabbitMQ cluster
    description: Takes the variables of the main entry point. Restores to a temporary server on one member, and removes it.
    options: {}
