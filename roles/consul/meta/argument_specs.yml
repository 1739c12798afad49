---
argument_specs:
  main:
    short_description: Form a Consul cluster or keep it as declared
    description: The variables of defaults/main.yml, with their types.
    options:
      consul_group:
        description: Inventory group that holds the servers of this cluster.
        type: str
        default: consul
      consul_members:
        description: 'Hosts that are servers: name, address, zone and fqdn each. By default those of consul_group.'
        type: list
        elements: dict
      consul_datacenter:
        description: Consul's name for this site. It can't change once the cluster is formed.
        type: str
        default: site_name | default('holdfast')
      consul_https_port:
        description: Port for clients.
        type: int
        default: 8501
      consul_server_port:
        description: Port by which servers replicate.
        type: int
        default: 8300
      consul_gossip_port:
        description: Port of the gossip, TCP and UDP.
        type: int
        default: 8301
      consul_dns_port:
        description: Port where every host of the site asks for names below `consul`.
        type: int
        default: 8600
      consul_peering_port:
        description: Port by which the Consul of other sites reaches this one.
        type: int
        default: 8503
      consul_mirror_url:
        description: Web server that publishes the mirror's directory. Without it the controller brings the program.
        type: str
        default: ''
      consul_raft_multiplier:
        description: By how much the servers wait longer for each other than Consul does at its fastest, 1 to 10. Raise it
          for links between sites.
        type: raw
        default: 1
      consul_settings:
        description: Other settings of an agent's configuration. What the cluster stands on is refused.
        type: dict
        default: {}
      consul_services:
        description: 'What the servers'' hosts offer besides the site''s services, by name, each as Consul defines a service:
          port, tags, checks and so on.'
        type: dict
        default: {}
      consul_policies:
        description: 'Policies by name: rules, in HCL, and a description.'
        type: dict
        default: {}
      consul_roles:
        description: 'Roles by name: policies, services and a description.'
        type: dict
        default: {}
      consul_tokens:
        description: What applications log in with, by name, as P(holdfast.platform.consul_tokens#lookup) takes them.
        type: dict
        no_log: false
        default: {}
      consul_config_entries:
        description: Configuration entries, as consul config read prints them.
        type: list
        elements: dict
        default: []
      consul_intentions:
        description: 'Who may connect to a service of the mesh: by service, allow or deny for each source.'
        type: dict
        default: {}
      consul_queries:
        description: Prepared queries by name, as Consul's interface takes them.
        type: dict
        default: {}
      consul_peers:
        description: The Consul of other sites to join, by name, each with the token that was made there for this one.
        type: dict
        default: {}
      consul_kv:
        description: Values by key. What is no text is written as JSON.
        type: dict
        default: {}
      consul_kv_files:
        description: Files that consul kv export wrote, as paths or glob patterns relative to the inventory. Their keys are
          managed like those of consul_kv.
        type: list
        elements: str
        default: []
      consul_management_tokens:
        description: Management tokens that are accepted, today's first. By default the site's secret consul/management.
        type: list
        elements: str
        no_log: true
      consul_server_token:
        description: Token with which the servers register themselves.
        type: str
        no_log: true
        default: lookup('holdfast.platform.secret', 'consul/agent')
      consul_host_token:
        description: Token with which they register what their hosts offer.
        type: str
        no_log: true
        default: lookup('holdfast.platform.secret', 'consul/host')
      consul_reader_token:
        description: 'Token that counts for who shows none: it finds services, by their names too.'
        type: str
        no_log: true
        default: lookup('holdfast.platform.secret', 'consul/reader')
      consul_snapshot_token:
        description: Token that makes copies.
        type: str
        no_log: true
        default: lookup('holdfast.platform.secret', 'consul/snapshot')
      consul_gossip_keys:
        description: Keys of the gossip that are accepted, today's first. By default the site's secret consul/gossip.
        type: list
        elements: str
        no_log: true
      consul_etcd_endpoints:
        description: Base URLs of the etcd members, where the lock lies that lets one server at a time stop. By default those
          of the group etcd, if the site has one.
        type: list
        elements: str
      consul_etcd_user:
        description: User in etcd with which a run takes the lock of this cluster.
        type: str
        default: lookup('holdfast.platform.user', 'consul/etcd', 'consul')
      consul_etcd_password:
        description: Password of consul_etcd_user in etcd.
        type: str
        no_log: true
        default: lookup('holdfast.platform.secret', 'consul/etcd')
      consul_etcd_prefix:
        description: Prefix of the keys of consul_etcd_user in etcd.
        type: str
        default: /holdfast/consul/
      consul_backup_repositories:
        description: 'Where copies go: name, address, port, user, known_hosts and every (seconds between two copies) of each
          store. An empty list makes no backups. By default the site''s backup stores.'
        type: list
        elements: dict
      consul_backup_passphrase:
        description: Passphrase that encrypts the copies.
        type: str
        no_log: true
        default: lookup('holdfast.platform.secret', 'consul/backup')
      consul_backup_ssh_key:
        description: Private key with which the servers log in to the backup stores.
        type: str
        no_log: true
        default: lookup('holdfast.platform.secret', 'consul/backup_ssh')
      consul_backup_calendar:
        description: When a copy is made, as systemd.time(7) writes it.
        type: str
        default: hourly
      consul_backup_keep:
        description: How many copies are kept of each period.
        type: dict
        default:
          hourly: 24
          daily: 7
          weekly: 4
          monthly: 12
      consul_restore_time:
        description: 'Copy that the verb restore takes: its id, or a time (the newest copy before it); empty is the newest.'
        type: str
        default: ''
      consul_remove_member:
        description: Server that the verb remove takes out of the cluster, dead or alive; holdfast remove HOST sets it.
        type: str
        default: remove_host | default('')
      consul_remove_data:
        description: Whether the removed server's data are deleted, too. They are kept otherwise.
        type: bool
        default: false
      consul_rotation_phase:
        description: Phase that the verb rotate carries out.
        type: str
        choices:
          - added
          - verified
          - switched
          - drained
          - retired
        default: added
      consul_rotation_take_over:
        description: Whether the controller that is at work on a rotation is known to be dead.
        type: bool
        default: false
      consul_rotation_due:
        description: Whether certificates that are old get their successors.
        type: bool
        default: false
  verify:
    short_description: Check a Consul cluster
    description: Reads only. Takes the variables of the entry point main.
    options: {}
  backup:
    short_description: Copy a Consul cluster now
    description: Takes the variables of the entry point main. What the timer on the servers does every hour.
    options: {}
  restore:
    short_description: Bring a Consul cluster to the state of a copy
    description: Takes the variables of the entry point main. The servers go on running; what they held before is kept in
      a file.
    options: {}
  rotate:
    short_description: The part of a Consul cluster in a rotation
    description: Takes the variables of the entry point main. Can be run any number of times.
    options: {}
  upgrade:
    short_description: Bring the servers of a Consul cluster to the version of the lock file
    description: Takes the variables of the entry point main. A copy first, then one server at a time, the leader last.
    options: {}
  remove:
    short_description: Take a server out of a Consul cluster
    description: Takes the variables of the entry point main. The server may be dead, or gone from the inventory.
    options: {}
