---
# What the rest of the house knows of a node of Kubernetes.
title: Kubernetes nodes
tier: app
kind: stateless
after: [base]
ports:
  kubelet: {number: 10250}
  vxlan: {number: 8472, protocol: udp}
  balancer: {number: 7443}            # on the node itself only
flows:
  - {from: [kubernetes_node, pods], to: kubelet}
  - {from: kubernetes_node, to: vxlan}
metrics: {port: kubelet, login: {secret: kubernetes/metrics}, ca: kubernetes/ca}
programs: [containerd, cni-plugins, kubernetes]
data: [/etc/kubernetes/kubelet.conf]
logs: {units: [containerd.service, kubelet.service, kubernetes-balancer.service], containers: [/var/log/pods/*/*/*.log]}
types:
  kubernetes_node_memory: {type: size, unit: MiB}
  kubernetes_node_drain_timeout: {type: duration, unit: s}
units: [kubelet.service, containerd.service, kubernetes-balancer.service]
verbs: [main, verify, upgrade, maintenance]
hosts: {upgrade: ""}     # one of the steps of the cluster's
