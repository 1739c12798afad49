---
# Nodes
# -----
# Inventory group that holds the nodes.
kubernetes_node_group: kubernetes_node

# Hosts that are nodes: `name`, `address`, `zone` and `fqdn` each.
kubernetes_node_members: "{{ lookup('holdfast.platform.hosts', kubernetes_node_group) }}"

# Hosts that run the control plane, likewise. The balancer of each node knows them.
kubernetes_node_control_planes: "{{ lookup('holdfast.platform.hosts', 'kubernetes') }}"

# Ports
# -----
# Port of the API on control planes.
kubernetes_node_api_port: "{{ lookup('holdfast.platform.port', 'kubernetes', 'api') }}"

# Port on 127.0.0.1 of every node where the API of those control planes answers that are ready.
kubernetes_node_balancer_port: "{{ lookup('holdfast.platform.port', 'kubernetes_node', 'balancer') }}"

# Port of the kubelet.
kubernetes_node_kubelet_port: "{{ lookup('holdfast.platform.port', 'kubernetes_node', 'kubelet') }}"

# Programs and images
# -------------------
# Images of the lock file that this node gets before anything asks for them.
kubernetes_node_images: >-
  {{ ['coredns', 'flannel', 'kube-proxy', 'metrics-server', 'pause'] + (['kube-network-policies'] if kubernetes_node_network_policies | bool else [])
     + (['etcd', 'kube-apiserver', 'kube-controller-manager', 'kube-scheduler'] if __kubernetes_node_leads else []) }}

# Whether containerd pulls the images of which the mirror has no archive, as with a mirror of vendors' releases.
kubernetes_node_pull: false

# Web server that publishes the mirror's directory, such as http://mirror.example.org/holdfast; empty lets the controller bring what is missing.
kubernetes_node_mirror_url: ""

# Where containerd finds registries: the text of /etc/containerd/certs.d/<registry>/hosts.toml by registry.
kubernetes_node_registries: {}

# The host
# --------
# Memory in MiB below which nothing is installed. kubeadm wants this much of a control plane.
kubernetes_node_memory: 1700

# Modules that the kernel loads at boot, each with a path that is there when it is in force. Empty where they can't be loaded.
kubernetes_node_modules:
  br_netfilter: /proc/sys/net/bridge
  nf_conntrack: /proc/sys/net/netfilter/nf_conntrack_max
  overlay: /sys/module/overlay

# Settings of the host's network stack (net.*).
kubernetes_node_sysctl_network:
  net.ipv4.ip_forward: 1
  net.bridge.bridge-nf-call-iptables: 1
  net.bridge.bridge-nf-call-ip6tables: 1

# Settings that belong to the whole machine: those that the kubelet insists on. Empty where a host shares its kernel with others.
kubernetes_node_sysctl_machine:
  vm.overcommit_memory: 1
  vm.panic_on_oom: 0
  kernel.panic: 10
  kernel.panic_on_oops: 1
  kernel.keys.root_maxkeys: 1000000
  kernel.keys.root_maxbytes: 25000000
  fs.inotify.max_user_watches: 524288

# Whether containers may not be made less likely to be killed than containerd itself: for hosts without CAP_SYS_RESOURCE.
kubernetes_node_restrict_oom_score_adj: false

# Pods
# ----
# Bytes in a packet of a pod, 50 less than in one of the host: what vxlan needs for itself. containerd bridges pods by it as soon as the node has a network for
# them; 0 where the site's own network plugin brings the configuration of the CNI, as `site_cni: none` says.
kubernetes_node_pod_mtu: "{{ 0 if site_cni | default('flannel') == 'none' else 1450 }}"

# Whether kube-network-policies runs in the cluster, as `site_network_policies: true` says.
kubernetes_node_network_policies: "{{ site_network_policies | default(false) }}"

# What starts containers: `runc`, or `crun`, with which pods can have a user namespace of their own (hostUsers: false). A change is for new pods.
kubernetes_node_runtime: runc

# Upgrade
# -------
# Seconds that an upgrade waits for a node to become empty, and to be ready again.
kubernetes_node_drain_timeout: 300

# Kubelet
# -------
# What its configuration says, as https://kubernetes.io/docs/reference/config-api/kubelet-config.v1beta1/ writes it, over what
# kubeadm writes for the whole cluster. After it come the settings that the service itself depends on.
kubernetes_node_kubelet:
  # Of each node's memory and CPU, for the kubelet with containerd and for the rest of the host.
  kubeReserved: {cpu: 100m, memory: 256Mi, ephemeral-storage: 1Gi}
  systemReserved: {cpu: 100m, memory: 256Mi, ephemeral-storage: 1Gi}
  enforceNodeAllocatable: [pods]
  maxPods: 110
  # What a pod may take from others by accident.
  podPidsLimit: 4096
  seccompDefault: true
  # Pods are moved away before the host itself is short of something.
  evictionHard: {memory.available: 200Mi, nodefs.available: 10%, nodefs.inodesFree: 5%, imagefs.available: 15%, imagefs.inodesFree: 5%}
  evictionMinimumReclaim: {nodefs.available: 1Gi, imagefs.available: 2Gi}
  imageGCHighThresholdPercent: 80
  imageGCLowThresholdPercent: 70
  containerLogMaxSize: 20Mi
  containerLogMaxFiles: 5
  # A host that shuts down gives pods this long, the last part of it to the critical ones.
  shutdownGracePeriod: 60s
  shutdownGracePeriodCriticalPods: 20s
  # CIS Kubernetes Benchmark 1.12, section 4.2, what is not the kubelet's own default and not kubeadm's.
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

# What is otherwise at this site or on this host; mappings in it are merged, key by key.
kubernetes_node_kubelet_extra: {}
