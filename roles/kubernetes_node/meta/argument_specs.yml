---
argument_specs:
  main:
    short_description: Prepare a host to join a Kubernetes cluster
    description: The variables in defaults/main.yml, with their types.
    options:
      kubernetes_node_group:
        description: Inventory group that contains the nodes.
        type: str
        default: kubernetes_node
      kubernetes_node_members:
        description: All nodes, each with `name`, `address`, `zone` and `fqdn`. Defaults to the hosts in kubernetes_node_group.
        type: list
        elements: dict
      kubernetes_node_control_planes:
        description: Control plane nodes, each with `name`, `address`, `zone` and `fqdn`. They are the backends of each node's load balancer. Defaults to the
          hosts in the kubernetes group.
        type: list
        elements: dict
      kubernetes_node_api_port:
        description: Port of the API servers.
        type: int
        default: 6443
      kubernetes_node_balancer_port:
        description: Port on 127.0.0.1 of every node that routes to a ready API server.
        type: int
        default: 7443
      kubernetes_node_kubelet_port:
        description: Port of the kubelet.
        type: int
        default: 10250
      kubernetes_node_images:
        description: Images from the lock file to preload on the node. Defaults to the images that every node needs, plus the control plane images on control
          plane nodes.
        type: list
        elements: str
      kubernetes_node_pull:
        description: Whether containerd pulls an image from its registry if the mirror has no archive of it, as with a mirror of vendor releases.
        type: bool
        default: false
      kubernetes_node_mirror_url:
        description: URL of a web server that serves the mirror directory, such as http://mirror.example.org/holdfast. If empty, the controller uploads
          missing files.
        type: str
        default: ''
      kubernetes_node_registries:
        description: Registry configuration for containerd, as the contents of /etc/containerd/certs.d/<registry>/hosts.toml by registry.
        type: dict
        default: {}
      kubernetes_node_mirrored_registries:
        description: Registries whose images the nodes look for in the site's registry first, if the site has that service. An entry in
          `kubernetes_node_registries` wins.
        type: list
        elements: str
        default: [docker.io, ghcr.io, quay.io, registry.k8s.io]
      kubernetes_node_memory:
        description: Minimum memory in MiB. Nothing is installed on a host with less. The default is kubeadm's minimum for a control plane node.
        type: int
        default: 1700
      kubernetes_node_modules:
        description: Kernel modules to load at boot, each with a path that exists once the module is loaded. Set it to an empty mapping on hosts that cannot
          load modules.
        type: dict
        default:
          br_netfilter: /proc/sys/net/bridge
          nf_conntrack: /proc/sys/net/netfilter/nf_conntrack_max
          overlay: /sys/module/overlay
      kubernetes_node_sysctl_network:
        description: Network sysctl settings (net.*).
        type: dict
        default:
          net.ipv4.ip_forward: 1
          net.bridge.bridge-nf-call-iptables: 1
          net.bridge.bridge-nf-call-ip6tables: 1
      kubernetes_node_sysctl_machine:
        description: Machine-wide sysctl settings. The kubelet refuses to start with other values. Set it to an empty mapping on hosts that share a kernel.
        type: dict
        default:
          vm.overcommit_memory: 1
          vm.panic_on_oom: 0
          kernel.panic: 10
          kernel.panic_on_oops: 1
          kernel.keys.root_maxkeys: 1000000
          kernel.keys.root_maxbytes: 25000000
          fs.inotify.max_user_watches: 524288
      kubernetes_node_restrict_oom_score_adj:
        description: Whether to prevent containers from getting a lower OOM score adjustment than containerd. Enable it on hosts without CAP_SYS_RESOURCE,
          such as containers.
        type: bool
        default: false
      kubernetes_node_pod_mtu:
        description: 'Pod MTU in bytes, which is the host MTU minus 50 bytes of VXLAN overhead. containerd uses it for the pod bridge once the node has a pod
          CIDR. Use 0 if a custom plugin provides the CNI configuration, as with `site_cni: none`.'
        type: int
        default: 1450
      kubernetes_node_network_policies:
        description: 'Whether kube-network-policies runs in the cluster; `site_network_policies: true` enables it.'
        type: bool
        default: false
      kubernetes_node_runtime:
        description: 'Container runtime: `runc`, or `crun`, which supports pods with user namespaces (hostUsers: false). A change affects only new pods.'
        type: str
        choices: [runc, crun]
        default: runc
      kubernetes_node_drain_timeout:
        description: Seconds that an upgrade waits for a node to drain, and to become ready again.
        type: int
        default: 300
      kubernetes_node_kubelet:
        description: Kubelet configuration (https://kubernetes.io/docs/reference/config-api/kubelet-config.v1beta1/). It overrides kubeadm's cluster-wide
          configuration. Settings that the role depends on are applied last.
        type: dict
        default:
          kubeReserved:
            cpu: 100m
            memory: 256Mi
            ephemeral-storage: 1Gi
          systemReserved:
            cpu: 100m
            memory: 256Mi
            ephemeral-storage: 1Gi
          enforceNodeAllocatable:
            - pods
          maxPods: 110
          podPidsLimit: 4096
          seccompDefault: true
          evictionHard:
            memory.available: 200Mi
            nodefs.available: 10%
            nodefs.inodesFree: 5%
            imagefs.available: 15%
            imagefs.inodesFree: 5%
          evictionMinimumReclaim:
            nodefs.available: 1Gi
            imagefs.available: 2Gi
          imageGCHighThresholdPercent: 80
          imageGCLowThresholdPercent: 70
          containerLogMaxSize: 20Mi
          containerLogMaxFiles: 5
          shutdownGracePeriod: 60s
          shutdownGracePeriodCriticalPods: 20s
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
      kubernetes_node_kubelet_extra:
        description: Kubelet settings for this site or host. They override kubernetes_node_kubelet; mappings are merged key by key.
        type: dict
        default: {}
  verify:
    short_description: Check a Kubernetes node
    description: Read-only. Takes the variables of the main entry point.
    options: {}
  maintenance:
    short_description: Drain a node before a rolling reboot or restart, and uncordon it afterward
    description: Takes the variables of the main entry point.
    options:
      maintenance_state:
        description: Whether maintenance of the node begins or ends.
        type: str
        choices: [begin, end]
        required: true
      maintenance_serving:
        description: Hosts that were serving when the operation started, by service.
        type: dict
        required: true
  upgrade:
    short_description: Upgrade a node to the version in the lock file
    description: Takes the variables of the main entry point. The upgrade operation of the kubernetes role calls it for each node in turn.
    options:
      upgraded_guard:
        description: Guard settings that a control plane node uses to check whether it can stop safely.
        type: dict
