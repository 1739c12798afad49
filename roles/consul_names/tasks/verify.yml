---
- name: Resolve the DNS name of the Consul servers
  holdfast.platform.consul_resolver:
    address: "{{ consul_names_address }}"
    state: verified
  when: consul_names_servers | length > 0
