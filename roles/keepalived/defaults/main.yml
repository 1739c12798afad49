---
# Virtual IP
# ----------
# Virtual IPv4 address with its prefix length, such as 10.0.0.10/24. One host holds it at a time. All hosts must be on that network.
keepalived_address: ""

# Network interface for the virtual IP. If empty, the interface of the default route is used.
keepalived_interface: ""

# VRRP virtual router ID, from 1 to 255. Must be unique on the network.
keepalived_router_id: 64

# Additional virtual IPs by name, each with `address` and `router_id`. `interface`, `check`, `port`, `path` and `ca` default to the matching variables.
keepalived_instances: {}

# Health check
# ------------
# Health check that each host runs against its local service: an https or http request, or a tcp connection.
keepalived_check: https

# Port of the service on every host. The default is the port of the Kubernetes API.
keepalived_port: "{{ lookup('holdfast.platform.port', 'kubernetes', 'api') }}"

# Path of the health check. A host whose service does not return status 200 releases the virtual IP.
keepalived_path: /readyz

# CA file that verifies the service's certificate. The certificate must also include the virtual IP.
keepalived_ca: /etc/kubernetes/pki/ca.crt
