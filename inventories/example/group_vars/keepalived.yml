---
# A virtual IP cannot leave its network, so each zone has one. Point the DNS names at all three, through NAT for the public.
keepalived_address: "{{ {'a': '10.1.0.10/24', 'b': '10.2.0.10/24', 'c': '10.3.0.10/24'}[zone] }}"
keepalived_router_id: "{{ {'a': 61, 'b': 62, 'c': 63}[zone] }}"
nginx_names: [10.1.0.10, 10.2.0.10, 10.3.0.10]

# An address stays only on a host whose nginx is ready.
keepalived_port: 443
keepalived_path: /-/ready
keepalived_ca: /etc/holdfast/ca.crt
