---
DOCUMENTATION:
  name: kubernetes_content
  short_description: Convert a site's declared Kubernetes resources to API objects
  version_added: 0.2.0
  author: [Holdfast founders (@holdfast)]
  description:
    - Builds manifests for namespaces, priority classes, storage classes and local volumes, and returns the labels,
      annotations and taints of each node. All input is validated first, and each error names its variable.
  positional: hosts, pools
  options:
    _input:
      description: Variables of the C(kubernetes_content) role, by name.
      type: dict
      required: true
    hosts:
      description: The nodes, as returned by P(holdfast.platform.hosts#lookup).
      type: list
      elements: dict
      required: true
    pools:
      description: The pool of each node.
      type: dict
      required: true
  extends_documentation_fragment:
    - holdfast.platform.internal

EXAMPLES: |
  - name: Show the manifests of a namespace
    ansible.builtin.debug:
      msg: "{{ (declared | holdfast.platform.kubernetes_content(hosts, {'app-a1': 'application'})).objects }}"
    vars:
      hosts: "{{ lookup('holdfast.platform.hosts', 'kubernetes_node') }}"
      declared:
        kubernetes_content_region: north
        kubernetes_content_service_network: 10.96.0.0/16
        kubernetes_content_namespaces: {shop: {quota: {pods: 20}}}

RETURN:
  _value:
    description:
      - C(nodes) is the desired state of each node for M(holdfast.platform.kubernetes_nodes), and C(identities) has the
        names and addresses of each node.
      - C(objects) is the list of manifests, and C(dns_address) is the address of the cluster DNS service.
    type: dict
