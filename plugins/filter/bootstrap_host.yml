---
DOCUMENTATION:
  name: bootstrap_host
  short_description: Select the host that bootstraps a Kubernetes cluster
  version_added: 0.2.0
  author: [Holdfast founders (@holdfast)]
  description:
    - Returns the host whose bootstrap was interrupted. Otherwise returns the first host by name, if no host belongs to a
      cluster or can reach one.
  options:
    _input:
      description:
        - The membership state of each host in the run, by name, as returned by M(holdfast.platform.kubernetes_member).
      type: dict
      required: true
  extends_documentation_fragment:
    - holdfast.platform.internal

EXAMPLES: |
  - name: Show the host that bootstraps the cluster
    ansible.builtin.debug:
      msg: "{{ {'control-a1': 'unformed', 'control-b1': 'unformed'} | holdfast.platform.bootstrap_host }}"  # control-a1

RETURN:
  _value:
    description: The host name, or an empty string if no host should bootstrap a cluster.
    type: str
