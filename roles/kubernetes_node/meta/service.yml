---
# Service descriptor for Kubernetes nodes.
title: Kubernetes nodes
tier: app
kind: stateless
after: [base]
ports:
  kubelet: {number: 10250}
  vxlan: {number: 8472, protocol: udp}
  balancer: {number: 7443}            # loopback only
flows:
  - {from: [kubernetes_node, pods], to: kubelet}
  - {from: kubernetes_node, to: vxlan}
metrics: {port: kubelet, login: {secret: kubernetes/metrics}, ca: kubernetes/ca}
binaries: [containerd, cni-plugins, kubernetes]
data: [/etc/kubernetes/kubelet.conf]
logs: {units: [containerd.service, kubelet.service, kubernetes-balancer.service], containers: [/var/log/pods/*/*/*.log]}
types:
  kubernetes_node_memory: {type: size, unit: MiB}
  kubernetes_node_drain_timeout: {type: duration, unit: s}
units: [kubelet.service, containerd.service, kubernetes-balancer.service]
operations: [main, verify, upgrade, maintenance]
hosts: {upgrade: ""}     # runs as a step of the cluster upgrade
