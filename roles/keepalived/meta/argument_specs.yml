---
argument_specs:
  main:
    short_description: Let an address move to a host that serves
    description: The variables of defaults/main.yml, with their types.
    options:
      keepalived_address:
        description: IPv4 address that one of these hosts has at a time, with the length of its network, such as 10.0.0.10/24.
        type: str
        default: ''
      keepalived_interface:
        description: Network interface that gets the address; empty for the one of the default route.
        type: str
        default: ''
      keepalived_router_id:
        description: Number that tells this address from others on the same network, 1 to 255.
        type: int
        default: 64
      keepalived_instances:
        description: More virtual IPs by name, each with `address` and `router_id`. `interface`, `check`, `port`, `path` and
          `ca` default to the variables of those names.
        type: dict
        default: {}
      keepalived_check:
        description: 'How each host checks its own service: an https or http request, or a tcp connection.'
        type: str
        choices:
          - https
          - http
          - tcp
        default: https
      keepalived_port:
        description: Port where the service answers on every host.
        type: int
        default: 6443
      keepalived_path:
        description: Path that each host asks its own service for. A host whose service does not answer with status 200 gives
          the address up.
        type: str
        default: /readyz
      keepalived_ca:
        description: File with the CA that the service's certificate is checked with.
        type: path
        default: /etc/kubernetes/pki/ca.crt
  verify:
    short_description: Ask the service at the address
    description: Reads only. Takes the variables of the entry point main.
    options: {}
