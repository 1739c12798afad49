---
argument_specs:
  main:
    short_description: Deploy a Consul client agent on a host that is not a Consul server
    description: The variables of defaults/main.yml, with their types.
    options:
      consul_agent_servers:
        description: Consul servers, each with name, address, zone and fqdn. By default the hosts in the consul group.
        type: list
        elements: dict
      consul_agent_datacenter:
        description: Consul datacenter name of this site. It must match that of the servers.
        type: str
        default: site_name | default('holdfast')
      consul_agent_servers_port:
        description: Gossip port of the servers, TCP and UDP.
        type: int
        default: 8301
      consul_agent_gossip_port:
        description: Gossip port of this agent, TCP and UDP.
        type: int
        default: 8301
      consul_agent_servers_https_port:
        description: Port of the servers' HTTPS API.
        type: int
        default: 8501
      consul_agent_http_port:
        description: HTTP API port for local applications, without TLS.
        type: int
        default: 8500
      consul_agent_dns_port:
        description: DNS port on which local applications resolve `.consul` names.
        type: int
        default: 8600
      consul_agent_mirror_url:
        description: URL of a web server that serves the mirror directory. If empty, the controller uploads the binary.
        type: str
        default: ''
      consul_agent_settings:
        description: Additional agent configuration, such as `limits` or `telemetry`. Addresses, ports, TLS and ACLs are reserved.
        type: dict
        default: {}
      consul_agent_anonymous_registration:
        description: Whether any process on the host may register any service without a token. Only for applications that
          cannot send one yet.
        type: bool
        default: false
      consul_agent_services:
        description: Additional services to register on this host, by name. Each is a Consul service definition with port,
          tags, checks and so on.
        type: dict
        default: {}
      consul_agent_token:
        description: Token that the agent uses to register its node.
        type: str
        no_log: true
        default: lookup('holdfast.platform.secret', 'consul/agent')
      consul_agent_host_token:
        description: Token that the agent uses to register the declared services.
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
        description: Gossip encryption key for the agent's first start.
        type: str
        no_log: true
        default: lookup('holdfast.platform.secret', 'consul/gossip')
      consul_agent_remove_member:
        description: Host whose agent the `remove` operation removes from the cluster, whether it is up or down; `holdfast
          remove HOST` sets it.
        type: str
        default: remove_host | default('')
      consul_agent_rotation_phase:
        description: Phase that the rotate operation performs.
        type: str
        choices:
          - added
          - verified
          - switched
          - drained
          - retired
        default: added
      consul_agent_rotation_due:
        description: Whether to renew certificates that are due for renewal.
        type: bool
        default: false
  verify:
    short_description: Check a Consul agent
    description: Read-only. Takes the variables of the entry point main.
    options: {}
  upgrade:
    short_description: Upgrade the Consul agents to the site's version
    description: Takes the variables of the entry point main. Upgrade the servers first.
    options: {}
  remove:
    short_description: Stop an agent, and remove its host and services from Consul
    description: Takes the variables of the entry point main. The host may be dead or no longer in the inventory.
    options: {}
  rotate:
    short_description: Rotate the secrets of a Consul agent
    description: Takes the variables of the entry point main. Safe to rerun.
    options: {}
