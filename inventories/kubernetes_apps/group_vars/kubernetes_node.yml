---
# Lab hosts are containers that share the lab machine's kernel, disk and memory.
kubernetes_node_sysctl_machine: {}                                   # the lab raises these on the lab machine
kubernetes_node_modules: {br_netfilter: /proc/sys/net/bridge}        # checked only: hosts load no modules
kubernetes_node_restrict_oom_score_adj: true
kubernetes_node_kubelet_extra:
  failCgroupV1: false
  kubeReserved: {cpu: 50m, memory: 64Mi}
  systemReserved: {cpu: 50m, memory: 64Mi}
  evictionHard: {memory.available: 0%, nodefs.available: 0%, nodefs.inodesFree: 0%, imagefs.available: 0%, imagefs.inodesFree: 0%}
  imageGCHighThresholdPercent: 100
  imageGCLowThresholdPercent: 99

# The lab machine's mirror, served by its package cache. Copying hundreds of MB to each node over SSH would dominate the run time.
kubernetes_node_mirror_url: "{{ lab_packages_proxy }}/mirror"

# This site runs no metrics-server.
kubernetes_node_images: >-
  {{ ['coredns', 'flannel', 'kube-network-policies', 'kube-proxy', 'pause']
     + (['etcd', 'kube-apiserver', 'kube-controller-manager', 'kube-scheduler'] if 'kubernetes' in group_names else []) }}
