---
# Cluster
# -------
# Consul servers, each with `name`, `address`, `zone` and `fqdn`.
consul_agent_servers: "{{ lookup('holdfast.platform.hosts', 'consul') }}"

# Consul datacenter name of this site. It must match that of the servers.
consul_agent_datacenter: "{{ site_name | default('holdfast') }}"

# Ports
# -----
# Gossip ports of the servers and of this agent, TCP and UDP.
consul_agent_servers_port: "{{ lookup('holdfast.platform.port', 'consul', 'gossip') }}"
consul_agent_gossip_port: "{{ lookup('holdfast.platform.port', 'consul_agent', 'gossip') }}"

# Port of the servers' HTTPS API.
consul_agent_servers_https_port: "{{ lookup('holdfast.platform.port', 'consul', 'https') }}"

# HTTP API port for local applications, without TLS.
consul_agent_http_port: "{{ lookup('holdfast.platform.port', 'consul_agent', 'http') }}"

# DNS port on which local applications resolve `.consul` names.
consul_agent_dns_port: "{{ lookup('holdfast.platform.port', 'consul_agent', 'dns') }}"

# Binary source
# -------------
# URL of a web server that serves the mirror directory. If empty, the controller uploads the binary.
consul_agent_mirror_url: ""

# Settings
# --------
# Additional agent configuration, such as `limits` or `telemetry`. Addresses, ports, TLS and ACLs are reserved.
consul_agent_settings: {}

# Whether any process on the host may register any service without a token. Only for applications that cannot send one yet.
consul_agent_anonymous_registration: false

# Services
# --------
# Additional services to register on this host, by name. Each is a Consul service definition with `port`, `tags`, `checks` and so on.
consul_agent_services: {}

# Secrets
# -------
# Token that the agent uses to register its node.
consul_agent_token: "{{ lookup('holdfast.platform.secret', 'consul/agent') }}"

# Token that the agent uses to register the declared services.
consul_agent_host_token: "{{ lookup('holdfast.platform.secret', 'consul/host') }}"

# Read-only token for requests that have none.
consul_agent_reader_token: "{{ lookup('holdfast.platform.secret', 'consul/reader') }}"

# Management tokens, the current one first. Only `remove` uses them, on a server. By default the site's secret consul/management.
consul_agent_management_tokens: "{{ query('holdfast.platform.secret', 'consul/management', version='accepted') }}"

# Gossip encryption key for the agent's first start.
consul_agent_gossip_key: "{{ lookup('holdfast.platform.secret', 'consul/gossip') }}"

# Removal
# -------
# Host whose agent the `remove` operation removes from the cluster, whether it is up or down; `holdfast remove HOST` sets it.
consul_agent_remove_member: "{{ remove_host | default('') }}"

# Rotation
# --------
# Phase that the `rotate` operation performs; playbooks/rotate.yml sets it.
consul_agent_rotation_phase: "{{ rotation_phase | default('added') }}"

# Whether to renew certificates that are due for renewal; `holdfast rotate --due` sets it.
consul_agent_rotation_due: "{{ rotate_due | default(false) }}"
