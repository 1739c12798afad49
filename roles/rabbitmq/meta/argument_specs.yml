---
argument_specs:
  main:
    short_description: Form a RabbitMQ cluster or keep it as declared
    description: The variables of defaults/main.yml, with their types.
    options:
      rabbitmq_group:
        description: Inventory group that holds the members of this cluster.
        type: str
        default: rabbitmq
      rabbitmq_members:
        description: 'Hosts that are members: name, address, zone and fqdn each. RabbitMQ knows them by fqdn, which can''t
          change. By default those of rabbitmq_group.'
        type: list
        elements: dict
      rabbitmq_client_port:
        description: Port of clients, with TLS.
        type: int
        default: 5671
      rabbitmq_management_port:
        description: Port of the management interface.
        type: int
        default: 15671
      rabbitmq_metrics_port:
        description: Port of the metrics for Prometheus.
        type: int
        default: 15691
      rabbitmq_cluster_port:
        description: Port by which members talk to each other.
        type: int
        default: 25672
      rabbitmq_vhosts:
        description: Virtual hosts by name, each with its exchanges, queues, bindings, policies, limits and parameters.
        type: dict
        default: {}
      rabbitmq_users:
        description: What applications log in with, by name, as P(holdfast.platform.rabbitmq_users#lookup) takes them.
        type: dict
        no_log: false
        default: {}
      rabbitmq_definitions_files:
        description: Definitions exports (paths or patterns, relative to the inventory) whose objects are declared too. rabbitmq_vhosts
          and rabbitmq_users take precedence.
        type: list
        elements: str
        default: []
      rabbitmq_client_certificates:
        description: Whether the server verifies client certificates, and lets a client log in as the user that its certificate's
          common name names.
        type: bool
        default: false
      rabbitmq_client_ca_files:
        description: PEM files (relative to the inventory) of the CAs that sign client certificates. Empty trusts the site's
          CA.
        type: list
        elements: str
        default: []
      rabbitmq_memory:
        description: Part of the host's memory at which publishers have to wait until consumers have caught up.
        type: float
        default: 0.4
      rabbitmq_disk_free:
        description: Free space of the data's disk below which publishers have to wait, as a size such as 2GB.
        type: raw
        default: 2GB
      rabbitmq_settings:
        description: Other settings of rabbitmq.conf, by name; a change restarts the members one at a time. What the cluster
          stands on is refused.
        type: dict
        default: {}
      rabbitmq_plugins:
        description: Plugins besides those for management and metrics.
        type: list
        elements: str
        default: []
      rabbitmq_rebalance:
        description: Whether queue leaders are spread over the members again after a rolling restart, an upgrade or a join.
        type: bool
        default: true
      rabbitmq_install_version:
        description: Version for a host that has no RabbitMQ yet, such as 4.1.8. Empty is the version of the other members,
          or the newest for a new cluster.
        type: str
        default: ''
      rabbitmq_khepri:
        description: Whether an upgrade migrates the metadata store from Mnesia to Khepri, on 4.2 or later. This cannot be
          undone; 4.3 requires it.
        type: bool
        default: false
      rabbitmq_admin_user:
        description: The administrator, of whom there are two in turn.
        type: str
        default: lookup('holdfast.platform.user', 'rabbitmq/admin', 'holdfast')
      rabbitmq_admin_password:
        description: Password of rabbitmq_admin_user.
        type: str
        no_log: true
        default: lookup('holdfast.platform.secret', 'rabbitmq/admin')
      rabbitmq_cookie:
        description: What members know each other by. To change it, all members have to stop.
        type: str
        no_log: true
        default: lookup('holdfast.platform.secret', 'rabbitmq/cookie')
      rabbitmq_etcd_endpoints:
        description: Base URLs of the etcd members, where the lock lies that lets one member at a time stop. By default those
          of the group etcd, if the site has one.
        type: list
        elements: str
      rabbitmq_etcd_user:
        description: User in etcd with which a run takes the lock of this cluster.
        type: str
        default: lookup('holdfast.platform.user', 'rabbitmq/etcd', 'rabbitmq')
      rabbitmq_etcd_password:
        description: Password of rabbitmq_etcd_user in etcd.
        type: str
        no_log: true
        default: lookup('holdfast.platform.secret', 'rabbitmq/etcd')
      rabbitmq_etcd_prefix:
        description: Prefix of the keys of rabbitmq_etcd_user in etcd.
        type: str
        default: /holdfast/rabbitmq/
      rabbitmq_backup_repositories:
        description: 'Where copies go: name, address, port, user, known_hosts and every (seconds between two copies) of each
          store. An empty list makes no backups. By default the site''s backup stores.'
        type: list
        elements: dict
      rabbitmq_backup_passphrase:
        description: Passphrase that encrypts the copies.
        type: str
        no_log: true
        default: lookup('holdfast.platform.secret', 'rabbitmq/backup')
      rabbitmq_backup_ssh_key:
        description: Private key with which the members log in to the backup stores.
        type: str
        no_log: true
        default: lookup('holdfast.platform.secret', 'rabbitmq/backup_ssh')
      rabbitmq_backup_calendar:
        description: When a copy is made, as systemd.time(7) writes it.
        type: str
        default: hourly
      rabbitmq_backup_keep:
        description: How many copies are kept of each period.
        type: dict
        default:
          hourly: 24
          daily: 7
          weekly: 4
          monthly: 12
      rabbitmq_restore_time:
        description: 'Copy that the verb restore takes: its id, or a time (the newest copy before it); empty is the newest.'
        type: str
        default: ''
      rabbitmq_remove_member:
        description: Member that the verb remove takes out of the cluster, dead or alive; holdfast remove HOST sets it.
        type: str
        default: remove_host | default('')
      rabbitmq_remove_data:
        description: Whether the removed member's data are deleted, too. They are kept otherwise.
        type: bool
        default: false
      rabbitmq_rotation_phase:
        description: Phase that the verb rotate carries out.
        type: str
        choices:
          - added
          - verified
          - switched
          - drained
          - retired
        default: added
      rabbitmq_rotation_take_over:
        description: Whether the controller that is at work on a rotation is known to be dead.
        type: bool
        default: false
      rabbitmq_rotation_due:
        description: Whether certificates that are old get their successors.
        type: bool
        default: false
      rabbitmq_rotation_drain:
        description: Time within which applications have to switch to the new user, in seconds or as a duration such as 10m.
        type: raw
        default: 600
  verify:
    short_description: Check a RabbitMQ cluster
    description: Sends a message through a queue of its own at each member. Takes the variables of the entry point main.
    options: {}
  rotate:
    short_description: The cluster's part in the rotation of its secrets
    description: Takes the variables of the entry point main. Can be run any number of times.
    options: {}
  backup:
    short_description: Copy what a RabbitMQ cluster is made of now
    description: Takes the variables of the entry point main. What the timer on the members does every hour. Messages are
      none of it.
    options: {}
  restore:
    short_description: Bring back what a RabbitMQ cluster is made of
    description: Takes the variables of the entry point main. Onto members that run, or onto empty ones.
    options: {}
  upgrade:
    short_description: Bring the packages of a RabbitMQ cluster to their newest versions
    description: Takes the variables of the entry point main. A copy first, then one member at a time.
    options: {}
  remove:
    short_description: Take a member out of a RabbitMQ cluster
    description: Takes the variables of the entry point main. The member may be dead, or gone from the inventory.
    options: {}
