---
# The gateway's nodes, each with `name`, `address`, `zone` and `fqdn`.
kubernetes_gateway_members: "{{ lookup('holdfast.platform.hosts', 'kubernetes_gateway') }}"

# The NodePort on which each node's Traefik listens.
kubernetes_gateway_port: "{{ lookup('holdfast.platform.port', 'kubernetes_gateway', 'https') }}"
