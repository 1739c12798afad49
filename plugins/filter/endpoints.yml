---
DOCUMENTATION:
  name: endpoints
  short_description: Build the URLs of a service on its hosts
  version_added: 0.1.0
  author: [Holdfast founders (@holdfast)]
  description:
    - Returns C(https://address:port) for each host. IPv6 addresses are enclosed in brackets.
  positional: port
  options:
    _input:
      description: Hosts as returned by P(holdfast.platform.hosts#lookup).
      type: list
      elements: dict
      required: true
    port:
      description: Port number.
      type: int
      required: true

EXAMPLES: |
  - name: Show the etcd endpoints
    ansible.builtin.debug:
      msg: "{{ lookup('holdfast.platform.hosts', 'etcd') | holdfast.platform.endpoints(2379) }}"

RETURN:
  _value:
    description: A URL for each host, in the order of the hosts.
    type: list
