---
argument_specs:
  main:
    short_description: Configure a host to resolve Consul service names
    description: The variables of defaults/main.yml, with their types.
    options:
      consul_names_servers:
        description: Consul servers, each with name, address, zone and fqdn. If the list is empty, the role does nothing.
          By default the hosts in the consul group.
        type: list
        elements: dict
      consul_names_port:
        description: DNS port of the Consul servers.
        type: int
        default: 8600
      consul_names_address:
        description: Address of the DNS forwarder for local applications. No other process may listen on it.
        type: str
        default: 127.0.0.55
  verify:
    short_description: Check that Consul names resolve
    description: Read-only. Takes the variables of the entry point main.
    options: {}
