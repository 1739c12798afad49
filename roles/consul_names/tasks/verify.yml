---
- name: Resolve the name of Consul's servers
  holdfast.platform.consul_resolver:
    address: "{{ consul_names_address }}"
    state: verified
  when: consul_names_servers | length > 0
