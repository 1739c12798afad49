---
argument_specs:
  main:
    short_description: Manage virtual IPs that fail over to a healthy host
    description: The variables of defaults/main.yml, with their types.
    options:
      keepalived_address:
        description: Virtual IPv4 address with its prefix length, such as 10.0.0.10/24. One host holds it at a time. All hosts
          must be on that network.
        type: str
        default: ''
      keepalived_interface:
        description: Network interface for the virtual IP. If empty, the interface of the default route is used.
        type: str
        default: ''
      keepalived_router_id:
        description: VRRP virtual router ID, from 1 to 255. Must be unique on the network.
        type: int
        default: 64
      keepalived_instances:
        description: Additional virtual IPs by name, each with `address` and `router_id`. `interface`, `check`, `port`, `path`
          and `ca` default to the matching variables.
        type: dict
        default: {}
      keepalived_check:
        description: 'Health check that each host runs against its local service: an https or http request, or a tcp connection.'
        type: str
        choices:
          - https
          - http
          - tcp
        default: https
      keepalived_port:
        description: Port of the service on every host. The default is the port of the Kubernetes API.
        type: int
        default: 6443
      keepalived_path:
        description: Path of the health check. A host whose service does not return status 200 releases the virtual IP.
        type: str
        default: /readyz
      keepalived_ca:
        description: CA file that verifies the service's certificate. The certificate must also include the virtual IP.
        type: path
        default: /etc/kubernetes/pki/ca.crt
  verify:
    short_description: Probe the service at each virtual IP
    description: Read-only. Uses the variables of the main entry point.
    options: {}
