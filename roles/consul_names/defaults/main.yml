---
# Consul servers, each with `name`, `address`, `zone` and `fqdn`. If the list is empty, the role does nothing. It is empty on Kubernetes nodes,
# because they pass their name servers on to pods, which cannot reach the host's loopback address.
consul_names_servers: "{{ [] if 'kubernetes_node' in group_names else lookup('holdfast.platform.hosts', 'consul') }}"

# DNS port of the Consul servers.
consul_names_port: "{{ lookup('holdfast.platform.port', 'consul', 'dns') }}"

# Address of the DNS forwarder for local applications. No other process may listen on it.
consul_names_address: 127.0.0.55
