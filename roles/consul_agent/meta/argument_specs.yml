---
argument_specs:
  main:
    short_description: Run an agent of Consul on a host that is none of its servers
    description: The variables of defaults/main.yml, with their types.
    options:
      consul_agent_servers:
        description: 'Consul''s servers: name, address, zone and fqdn each. By default the hosts of the group consul.'
        type: list
        elements: dict
      consul_agent_datacenter:
        description: Consul's name for this site, the same as the servers have.
        type: str
        default: site_name | default('holdfast')
      consul_agent_servers_port:
        description: Port of the servers' gossip, TCP and UDP.
        type: int
        default: 8301
      consul_agent_gossip_port:
        description: Port of this host's gossip, TCP and UDP.
        type: int
        default: 8301
      consul_agent_servers_https_port:
        description: Port of the servers' HTTPS API.
        type: int
        default: 8501
      consul_agent_http_port:
        description: Port where programs of this host ask without TLS.
        type: int
        default: 8500
      consul_agent_dns_port:
        description: Port where programs of this host ask for names below consul.
        type: int
        default: 8600
      consul_agent_mirror_url:
        description: Web server that publishes the mirror's directory. Without it the controller brings the program.
        type: str
        default: ''
      consul_agent_settings:
        description: Further settings of the agent's configuration, such as `limits` or `telemetry`. Addresses, ports, TLS
          and ACLs are reserved.
        type: dict
        default: {}
      consul_agent_anonymous_registration:
        description: Whether every process of the host may register any service without a token. Only for applications that
          cannot send one yet.
        type: bool
        default: false
      consul_agent_services:
        description: 'What this host offers besides the services of the site, by name, each as Consul defines a service: port,
          tags, checks and so on.'
        type: dict
        default: {}
      consul_agent_token:
        description: Token with which the agent registers its host.
        type: str
        no_log: true
        default: lookup('holdfast.platform.secret', 'consul/agent')
      consul_agent_host_token:
        description: Token with which the agent registers the declared services.
        type: str
        no_log: true
        default: lookup('holdfast.platform.secret', 'consul/host')
      consul_agent_reader_token:
        description: Read-only token for requests that have none.
        type: str
        no_log: true
        default: lookup('holdfast.platform.secret', 'consul/reader')
      consul_agent_management_tokens:
        description: Management tokens, the current one first. Only remove uses them, on a server. By default the site's secret
          consul/management.
        type: list
        elements: str
        no_log: true
      consul_agent_gossip_key:
        description: Key of the gossip at the agent's very first start.
        type: str
        no_log: true
        default: lookup('holdfast.platform.secret', 'consul/gossip')
      consul_agent_remove_member:
        description: Host whose agent `remove` takes out of the cluster, dead or alive; `holdfast remove HOST` sets it.
        type: str
        default: remove_host | default('')
      consul_agent_rotation_phase:
        description: Phase that the verb rotate carries out.
        type: str
        choices:
          - added
          - verified
          - switched
          - drained
          - retired
        default: added
      consul_agent_rotation_due:
        description: Whether certificates that are old get their successors.
        type: bool
        default: false
  verify:
    short_description: Check an agent of Consul
    description: Reads only. Takes the variables of the entry point main.
    options: {}
  upgrade:
    short_description: Bring agents of Consul to the version of the lock file
    description: Takes the variables of the entry point main. After the servers.
    options: {}
  remove:
    short_description: Stop an agent, and remove its host and services from Consul
    description: Takes the variables of the entry point main. The host may be dead, or gone from the inventory.
    options: {}
  rotate:
    short_description: The part of an agent of Consul in a rotation
    description: Takes the variables of the entry point main. Can be run any number of times.
    options: {}
