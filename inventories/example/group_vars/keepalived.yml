---
# A virtual IP cannot leave its network, so each zone has one. Point the public DNS names at all three, through your NAT.
edge_addresses:
  a: {address: 10.1.0.10/24, router_id: 61}
  b: {address: 10.2.0.10/24, router_id: 62}
  c: {address: 10.3.0.10/24, router_id: 63}

keepalived_address: "{{ edge_addresses[zone].address }}"
keepalived_router_id: "{{ edge_addresses[zone].router_id }}"

# An address stays only on a host whose nginx is ready.
keepalived_port: 443
keepalived_path: /-/ready
keepalived_ca: /etc/holdfast/ca.crt
nginx_names: [10.1.0.10, 10.2.0.10, 10.3.0.10]
