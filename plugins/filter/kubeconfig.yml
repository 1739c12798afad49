---
DOCUMENTATION:
  name: kubeconfig
  short_description: Issue a kubeconfig for a Kubernetes user
  version_added: 0.2.0
  author: [Holdfast founders (@holdfast)]
  description:
    - Generates a private key, signs a client certificate for a user, and returns both in a kubeconfig. No host is
      contacted.
    - Kubernetes cannot revoke the certificate. It is valid for at most 30 days.
  positional: user, servers, groups, life
  options:
    _input:
      description: The cluster's CAs, each as one string with its certificate and private key. The first CA signs.
      type: list
      elements: str
      required: true
    user:
      description: User name that API servers authenticate the holder as.
      type: str
      required: true
    servers:
      description: API server URLs by context name. The first one is the current context.
      type: dict
      required: true
    groups:
      description: Groups that the user belongs to.
      type: list
      elements: str
      default: []
    life:
      description: Lifetime of the certificate, such as V(12h).
      type: str
      default: 12h
  extends_documentation_fragment:
    - holdfast.platform.internal

EXAMPLES: |
  - name: Issue a 12-hour kubeconfig for Anna
    ansible.builtin.copy:
      content: "{{ authorities | holdfast.platform.kubeconfig('anna', servers, ['developers']) }}"
      dest: /root/anna.kubeconfig
      mode: "0600"
    diff: false
    vars:
      authorities: "{{ query('holdfast.platform.secret', 'kubernetes/ca', version='accepted') }}"
      servers: {north: "https://192.0.2.11:6443"}

RETURN:
  _value:
    description: Content of the kubeconfig file.
    type: str
