---
# Cluster
# -------
# Consul's servers: `name`, `address`, `zone` and `fqdn` each.
consul_agent_servers: "{{ lookup('holdfast.platform.hosts', 'consul') }}"

# Consul's name for this site, the same as the servers have.
consul_agent_datacenter: "{{ site_name | default('holdfast') }}"

# Ports
# -----
# Port of the servers' gossip, and of this host's own. Both TCP and UDP.
consul_agent_servers_port: "{{ lookup('holdfast.platform.port', 'consul', 'gossip') }}"
consul_agent_gossip_port: "{{ lookup('holdfast.platform.port', 'consul_agent', 'gossip') }}"

# Port of the servers' HTTPS API.
consul_agent_servers_https_port: "{{ lookup('holdfast.platform.port', 'consul', 'https') }}"

# Port where programs of this host ask without TLS.
consul_agent_http_port: "{{ lookup('holdfast.platform.port', 'consul_agent', 'http') }}"

# Port where they ask for names below `consul`.
consul_agent_dns_port: "{{ lookup('holdfast.platform.port', 'consul_agent', 'dns') }}"

# Where the program comes from
# ----------------------------
# Web server that publishes the mirror's directory. Without it the controller brings the program.
consul_agent_mirror_url: ""

# Settings
# --------
# Further settings of the agent's configuration, such as `limits` or `telemetry`. Addresses, ports, TLS and ACLs are reserved.
consul_agent_settings: {}

# Whether every process of the host may register any service without a token. Only for applications that cannot send one yet.
consul_agent_anonymous_registration: false

# Services
# --------
# What this host offers besides the site's services, by name, each as Consul defines a service: `port`, `tags`, `checks` and so on.
consul_agent_services: {}

# Secrets
# -------
# Token with which the agent registers its host.
consul_agent_token: "{{ lookup('holdfast.platform.secret', 'consul/agent') }}"

# Token with which the agent registers the declared services.
consul_agent_host_token: "{{ lookup('holdfast.platform.secret', 'consul/host') }}"

# Read-only token for requests that have none.
consul_agent_reader_token: "{{ lookup('holdfast.platform.secret', 'consul/reader') }}"

# Management tokens, the current one first. Only `remove` uses them, on a server. By default the site's secret consul/management.
consul_agent_management_tokens: "{{ query('holdfast.platform.secret', 'consul/management', version='accepted') }}"

# Key of the gossip at the agent's very first start.
consul_agent_gossip_key: "{{ lookup('holdfast.platform.secret', 'consul/gossip') }}"

# Removal
# -------
# Host whose agent `remove` takes out of the cluster, dead or alive; `holdfast remove HOST` sets it.
consul_agent_remove_member: "{{ remove_host | default('') }}"

# Rotation
# --------
# Phase that the verb `rotate` carries out; playbooks/rotate.yml sets it.
consul_agent_rotation_phase: "{{ rotation_phase | default('added') }}"

# Whether certificates that are old get their successors; `holdfast rotate --due` sets it.
consul_agent_rotation_due: "{{ rotate_due | default(false) }}"
