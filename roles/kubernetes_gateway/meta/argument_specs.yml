---
argument_specs:
  main:
    short_description: Prepare a node to take requests from the site's edge
    version_added: 1.0.0
    description: The variables of defaults/main.yml, with their types.
    options:
      kubernetes_gateway_members:
        description: The gateway's nodes, each with `name`, `address`, `zone` and `fqdn`. Defaults to the hosts in the kubernetes_gateway group.
        type: list
        elements: dict
      kubernetes_gateway_port:
        description: The NodePort on which each node's Traefik listens.
        type: int
        default: 30443
  verify:
    short_description: Check that the node's Traefik responds
    description: Takes the variables of the main entry point. Read-only.
    options: {}
