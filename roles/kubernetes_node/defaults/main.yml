---
# Nodes
# -----
# Inventory group that contains the nodes.
kubernetes_node_group: kubernetes_node

# All nodes, each with `name`, `address`, `zone` and `fqdn`.
kubernetes_node_members: "{{ lookup('holdfast.platform.hosts', kubernetes_node_group) }}"

# Control plane nodes, each with `name`, `address`, `zone` and `fqdn`. They are the backends of each node's load balancer.
kubernetes_node_control_planes: "{{ lookup('holdfast.platform.hosts', 'kubernetes') }}"

# Ports
# -----
# Port of the API servers.
kubernetes_node_api_port: "{{ lookup('holdfast.platform.port', 'kubernetes', 'api') }}"

# Port on 127.0.0.1 of every node that routes to a ready API server.
kubernetes_node_balancer_port: "{{ lookup('holdfast.platform.port', 'kubernetes_node', 'balancer') }}"

# Port of the kubelet.
kubernetes_node_kubelet_port: "{{ lookup('holdfast.platform.port', 'kubernetes_node', 'kubelet') }}"

# Binaries and images
# -------------------
# Images from the lock file to preload on the node.
kubernetes_node_images: >-
  {{ ['coredns', 'flannel', 'kube-proxy', 'metrics-server', 'pause'] + (['kube-network-policies'] if kubernetes_node_network_policies | bool else [])
     + (['etcd', 'kube-apiserver', 'kube-controller-manager', 'kube-scheduler'] if __kubernetes_node_is_control else []) }}

# Whether containerd pulls an image from its registry if the mirror has no archive of it, as with a mirror of vendor releases.
kubernetes_node_pull: false

# URL of a web server that serves the mirror directory, such as http://mirror.example.org/holdfast. If empty, the controller uploads missing files.
kubernetes_node_mirror_url: ""

# Registry configuration for containerd, as the contents of /etc/containerd/certs.d/<registry>/hosts.toml by registry.
kubernetes_node_registries: {}

# Registries whose images the nodes look for in the site's registry first, if the site has that service. An entry in `kubernetes_node_registries` wins.
kubernetes_node_mirrored_registries: [docker.io, ghcr.io, quay.io, registry.k8s.io]

# Host
# ----
# Minimum memory in MiB. Nothing is installed on a host with less. The default is kubeadm's minimum for a control plane node.
kubernetes_node_memory: 1700

# Kernel modules to load at boot, each with a path that exists once the module is loaded. Set it to an empty mapping on hosts that cannot load modules.
kubernetes_node_modules:
  br_netfilter: /proc/sys/net/bridge
  nf_conntrack: /proc/sys/net/netfilter/nf_conntrack_max
  overlay: /sys/module/overlay

# Network sysctl settings (net.*).
kubernetes_node_sysctl_network:
  net.ipv4.ip_forward: 1
  net.bridge.bridge-nf-call-iptables: 1
  net.bridge.bridge-nf-call-ip6tables: 1

# Machine-wide sysctl settings. The kubelet refuses to start with other values. Set it to an empty mapping on hosts that share a kernel.
kubernetes_node_sysctl_machine:
  vm.overcommit_memory: 1
  vm.panic_on_oom: 0
  kernel.panic: 10
  kernel.panic_on_oops: 1
  kernel.keys.root_maxkeys: 1000000
  kernel.keys.root_maxbytes: 25000000
  fs.inotify.max_user_watches: 524288

# Whether to prevent containers from getting a lower OOM score adjustment than containerd. Enable it on hosts without CAP_SYS_RESOURCE, such as containers.
kubernetes_node_restrict_oom_score_adj: false

# Pods
# ----
# Pod MTU in bytes, which is the host MTU minus 50 bytes of VXLAN overhead. containerd uses it for the pod bridge once the node has a pod CIDR. Use 0 if a
# custom plugin provides the CNI configuration, as with `site_cni: none`.
kubernetes_node_pod_mtu: "{{ 0 if site_cni | default('flannel') == 'none' else 1450 }}"

# Whether kube-network-policies runs in the cluster; `site_network_policies: true` enables it.
kubernetes_node_network_policies: "{{ site_network_policies | default(false) }}"

# Container runtime: `runc`, or `crun`, which supports pods with user namespaces (hostUsers: false). A change affects only new pods.
kubernetes_node_runtime: runc

# Upgrade
# -------
# Seconds that an upgrade waits for a node to drain, and to become ready again.
kubernetes_node_drain_timeout: 300

# Kubelet
# -------
# Kubelet configuration (https://kubernetes.io/docs/reference/config-api/kubelet-config.v1beta1/). It overrides kubeadm's cluster-wide configuration. Settings
# that the role depends on are applied last.
kubernetes_node_kubelet:
  # Resources reserved on each node for the kubelet and containerd, and for the rest of the host.
  kubeReserved: {cpu: 100m, memory: 256Mi, ephemeral-storage: 1Gi}
  systemReserved: {cpu: 100m, memory: 256Mi, ephemeral-storage: 1Gi}
  enforceNodeAllocatable: [pods]
  maxPods: 110
  # Limit how much a pod can accidentally take from other pods.
  podPidsLimit: 4096
  seccompDefault: true
  # Evict pods before the host runs out of resources.
  evictionHard: {memory.available: 200Mi, nodefs.available: 10%, nodefs.inodesFree: 5%, imagefs.available: 15%, imagefs.inodesFree: 5%}
  evictionMinimumReclaim: {nodefs.available: 1Gi, imagefs.available: 2Gi}
  imageGCHighThresholdPercent: 80
  imageGCLowThresholdPercent: 70
  containerLogMaxSize: 20Mi
  containerLogMaxFiles: 5
  # Grace period for pods at host shutdown. The last part is reserved for critical pods.
  shutdownGracePeriod: 60s
  shutdownGracePeriodCriticalPods: 20s
  # CIS Kubernetes Benchmark 1.12, section 4.2: settings that differ from the kubelet and kubeadm defaults.
  protectKernelDefaults: true
  readOnlyPort: 0
  streamingConnectionIdleTimeout: 4h
  makeIPTablesUtilChains: true
  eventRecordQPS: 50
  tlsMinVersion: VersionTLS12
  tlsCipherSuites:
    - TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256
    - TLS_ECDHE_ECDSA_WITH_AES_256_GCM_SHA384
    - TLS_ECDHE_ECDSA_WITH_CHACHA20_POLY1305_SHA256
    - TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256
    - TLS_ECDHE_RSA_WITH_AES_256_GCM_SHA384
    - TLS_ECDHE_RSA_WITH_CHACHA20_POLY1305_SHA256

# Kubelet settings for this site or host. They override kubernetes_node_kubelet; mappings are merged key by key.
kubernetes_node_kubelet_extra: {}
