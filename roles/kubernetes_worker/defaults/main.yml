---
# Cluster
# -------
# Control plane nodes, each with `name`, `address`, `zone` and `fqdn`.
kubernetes_worker_control_planes: "{{ lookup('holdfast.platform.hosts', 'kubernetes') }}"

# Port of the API servers.
kubernetes_worker_api_port: "{{ lookup('holdfast.platform.port', 'kubernetes', 'api') }}"

# API endpoint for the node, which is the node-local load balancer.
kubernetes_worker_endpoint: "127.0.0.1:{{ lookup('holdfast.platform.port', 'kubernetes_node', 'balancer') }}"

# Cluster CAs in PEM format. The first CA signs; all are trusted. Private keys are stripped.
kubernetes_worker_ca: "{{ query('holdfast.platform.secret', 'kubernetes/ca', version='accepted') }}"

# Joining
# -------
# kubeadm preflight checks whose errors are ignored, such as SystemVerification on hosts with cgroup v1.
kubernetes_worker_ignored_checks: []

# Rotation
# --------
# Phase that the `rotate` operation performs; playbooks/rotate.yml sets it.
kubernetes_worker_rotation_phase: "{{ rotation_phase | default('added') }}"
