---
argument_specs:
  main:
    short_description: Join worker nodes to a kubeadm cluster
    description: The variables in defaults/main.yml, with their types.
    options:
      kubernetes_worker_control_planes:
        description: Control plane nodes, each with `name`, `address`, `zone` and `fqdn`. Defaults to the hosts in the kubernetes group.
        type: list
        elements: dict
      kubernetes_worker_api_port:
        description: Port of the API servers.
        type: int
        default: 6443
      kubernetes_worker_endpoint:
        description: API endpoint for the node, which is the node-local load balancer.
        type: str
        default: 127.0.0.1:<lookup('holdfast.platform.port', 'kubernetes_node', 'balancer')>
      kubernetes_worker_ca:
        description: Cluster CAs in PEM format. The first CA signs; all are trusted. Private keys are stripped. Defaults to the site secret kubernetes/ca.
        type: list
        elements: str
        no_log: true
      kubernetes_worker_ignored_checks:
        description: kubeadm preflight checks whose errors are ignored, such as SystemVerification on hosts with cgroup v1.
        type: list
        elements: str
        default: []
      kubernetes_worker_rotation_phase:
        description: Phase that the `rotate` operation performs; playbooks/rotate.yml sets it.
        type: str
        choices:
          - added
          - verified
          - switched
          - drained
          - retired
        default: added
  verify:
    short_description: Check a worker node
    description: Read-only. Takes the variables of the main entry point.
    options: {}
  rotate:
    short_description: Perform a phase of a cluster CA rotation on a worker node
    description: Takes the variables of the main entry point. Safe to rerun.
    options: {}
