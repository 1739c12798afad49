---
argument_specs:
  main:
    short_description: Deploy and configure a Consul cluster
    description: The variables of defaults/main.yml, with their types.
    options:
      consul_group:
        description: Inventory group that contains the servers of this cluster.
        type: str
        default: consul
      consul_members:
        description: Consul servers, each with name, address, zone and fqdn. By default the hosts in consul_group.
        type: list
        elements: dict
      consul_datacenter:
        description: Consul datacenter name of this site. It cannot change after the cluster is bootstrapped.
        type: str
        default: site_name | default('holdfast')
      consul_https_port:
        description: HTTPS API port for clients.
        type: int
        default: 8501
      consul_server_port:
        description: Server RPC port, used for replication.
        type: int
        default: 8300
      consul_gossip_port:
        description: Gossip port, TCP and UDP.
        type: int
        default: 8301
      consul_dns_port:
        description: DNS port on which all hosts of the site resolve `.consul` names.
        type: int
        default: 8600
      consul_peering_port:
        description: Port for cluster peering connections from other sites.
        type: int
        default: 8503
      consul_version:
        description: Exact version for servers and agents, such as 1.16.3. If empty, the lock file decides. A running cluster
          keeps its version until an upgrade.
        type: str
        default: ''
        version_added: 1.0.0
      consul_mirror_url:
        description: URL of a web server that serves the mirror directory. If empty, the controller uploads the binary.
        type: str
        default: ''
      consul_raft_multiplier:
        description: Factor that scales the Raft timeouts, from 1 (fastest) to 10. Raise it for links between sites.
        type: raw
        default: 1
      consul_settings:
        description: Additional agent configuration, as a mapping. Settings that the cluster depends on are rejected.
        type: dict
        default: {}
      consul_services:
        description: Additional services to register on the server hosts, by name. Each is a Consul service definition with
          port, tags, checks and so on.
        type: dict
        default: {}
      consul_policies:
        description: ACL policies by name, each with rules in HCL and a description.
        type: dict
        default: {}
      consul_roles:
        description: ACL roles by name, each with policies, services and a description.
        type: dict
        default: {}
      consul_tokens:
        description: ACL tokens for applications, by name. Each has a `secret` with the alphabet `uuid`, and is granted `policies`,
          `roles` and `services` (service identities, for registration and discovery). Each list can also be a string. During
          a rotation, there is one token with the old secret and one with the new.
        type: dict
        no_log: false
        default: {}
      consul_config_entries:
        description: Configuration entries, as consul config read prints them.
        type: list
        elements: dict
        default: []
      consul_intentions:
        description: Service mesh intentions. Maps each destination service to allow or deny for each source.
        type: dict
        default: {}
      consul_queries:
        description: Prepared queries by name, in Consul's API format.
        type: dict
        default: {}
      consul_peers:
        description: Cluster peerings with other sites, by name, each with the peering token that the other site generated.
        type: dict
        default: {}
      consul_kv:
        description: KV values by key. Non-string values are stored as JSON.
        type: dict
        default: {}
      consul_kv_files:
        description: Files that consul kv export wrote, as paths or glob patterns relative to the inventory. Their keys are
          managed like those of consul_kv.
        type: list
        elements: str
        default: []
      consul_management_tokens:
        description: Valid management tokens, the current one first. By default the site's secret consul/management.
        type: list
        elements: str
        no_log: true
      consul_server_token:
        description: Token that the servers use to register their nodes.
        type: str
        no_log: true
        default: lookup('holdfast.platform.secret', 'consul/agent')
      consul_host_token:
        description: Token that the servers use to register the services on their hosts.
        type: str
        no_log: true
        default: lookup('holdfast.platform.secret', 'consul/host')
      consul_reader_token:
        description: Default token for requests without one. It allows service discovery, including DNS lookups.
        type: str
        no_log: true
        default: lookup('holdfast.platform.secret', 'consul/reader')
      consul_snapshot_token:
        description: Token that takes snapshots.
        type: str
        no_log: true
        default: lookup('holdfast.platform.secret', 'consul/snapshot')
      consul_gossip_keys:
        description: Valid gossip encryption keys, the current one first. By default the site's secret consul/gossip.
        type: list
        elements: str
        no_log: true
      consul_etcd_endpoints:
        description: Base URLs of the etcd members. etcd holds the lock that lets only one server stop at a time. By default
          the hosts in the etcd group, if the site has one.
        type: list
        elements: str
      consul_etcd_user:
        description: etcd user that acquires the lock of this cluster.
        type: str
        default: lookup('holdfast.platform.user', 'consul/etcd', 'consul')
      consul_etcd_password:
        description: Password of consul_etcd_user in etcd.
        type: str
        no_log: true
        default: lookup('holdfast.platform.secret', 'consul/etcd')
      consul_etcd_prefix:
        description: Key prefix of consul_etcd_user in etcd.
        type: str
        default: /holdfast/consul/
      consul_backup_repositories:
        description: Backup repositories, each with name, address, port, user, known_hosts and every (the backup interval
          in seconds). An empty list disables backups. By default the site's backup stores.
        type: list
        elements: dict
      consul_backup_passphrase:
        description: Passphrase that encrypts the backups.
        type: str
        no_log: true
        default: lookup('holdfast.platform.secret', 'consul/backup')
      consul_backup_ssh_key:
        description: Private key with which the servers log in to the backup stores.
        type: str
        no_log: true
        default: lookup('holdfast.platform.secret', 'consul/backup_ssh')
      consul_backup_calendar:
        description: Backup schedule, as a systemd.time(7) calendar expression.
        type: str
        default: hourly
      consul_backup_keep:
        description: Number of backups to keep for each period.
        type: dict
        default:
          hourly: 24
          daily: 7
          weekly: 4
          monthly: 12
      consul_restore_time:
        description: 'Backup to restore: a backup ID, or a time (the latest backup before it). An empty string selects the
          latest backup.'
        type: str
        default: ''
      consul_remove_member:
        description: Server that the remove operation removes from the cluster, whether it is up or down; holdfast remove
          HOST sets it.
        type: str
        default: remove_host | default('')
      consul_remove_data:
        description: Whether to also delete the removed server's data. By default, the data is kept.
        type: bool
        default: false
      consul_rotation_phase:
        description: Phase that the rotate operation performs.
        type: str
        choices:
          - added
          - verified
          - switched
          - drained
          - retired
        default: added
      consul_rotation_take_over:
        description: Whether to break the lock of a rotation whose controller is known to be dead.
        type: bool
        default: false
      consul_rotation_due:
        description: Whether to renew certificates that are due for renewal.
        type: bool
        default: false
  verify:
    short_description: Check a Consul cluster
    description: Read-only. Takes the variables of the entry point main.
    options: {}
  backup:
    short_description: Back up a Consul cluster now
    description: Takes the variables of the entry point main. Runs the same backup as the hourly timer on the servers.
    options: {}
  prepare:
    short_description: Install and configure Consul without starting it
    description: Takes the variables of the main entry point. Afterwards, empty hosts can be restored.
    options: {}
  restore:
    short_description: Restore a Consul cluster from a backup
    description: Takes the variables of the entry point main. The servers stay online, and their previous state is saved to
      a file.
    options: {}
  rotate:
    short_description: Rotate the secrets of a Consul cluster
    description: Takes the variables of the entry point main. Safe to rerun.
    options: {}
  upgrade:
    short_description: Upgrade the Consul servers to the site's version
    description: Takes the variables of the entry point main. Takes a backup, then performs a rolling upgrade, the leader
      last.
    options: {}
  remove:
    short_description: Remove a server from a Consul cluster
    description: Takes the variables of the entry point main. The server may be dead or no longer in the inventory.
    options: {}
  drill:
    short_description: Test the latest backup of a Consul cluster
    description: Takes the variables of the main entry point. Restores to a temporary server on one member, and removes it.
    options: {}
