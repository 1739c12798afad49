---
# Address
# -------
# IPv4 address that one of these hosts has at a time, with the length of its network, such as 10.0.0.10/24. All hosts have to be on that network.
keepalived_address: ""

# Network interface that gets it; empty is the one of the default route.
keepalived_interface: ""

# Number that tells this address from others on the same network, 1 to 255.
keepalived_router_id: 64

# More virtual IPs by name, each with `address` and `router_id`. `interface`, `check`, `port`, `path` and `ca` default to the variables of those names.
keepalived_instances: {}

# Service
# -------
# How each host checks its own service: an https or http request, or a tcp connection.
keepalived_check: https

# Who serves at it: a host that does not answer there with status 200 gives the address up. The default is the API of Kubernetes.
keepalived_port: "{{ lookup('holdfast.platform.port', 'kubernetes', 'api') }}"
keepalived_path: /readyz

# File of the authority that its certificate is checked with. The certificate has to name the address, too.
keepalived_ca: /etc/kubernetes/pki/ca.crt
