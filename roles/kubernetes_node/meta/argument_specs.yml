---
argument_specs:
  main:
    short_description: Make a host a node that a Kubernetes cluster can take in
    description: The variables of defaults/main.yml, with their types.
    options:
      kubernetes_node_group:
        description: Inventory group that holds the nodes.
        type: str
        default: kubernetes_node
      kubernetes_node_members:
        description: 'Hosts that are nodes: name, address, zone and fqdn each. By default those of kubernetes_node_group.'
        type: list
        elements: dict
      kubernetes_node_control_planes:
        description: 'Hosts that run the control plane: name, address, zone and fqdn each. The balancer of each node knows
          them. By default those of the group kubernetes.'
        type: list
        elements: dict
      kubernetes_node_api_port:
        description: Port of the API on control planes.
        type: int
        default: 6443
      kubernetes_node_balancer_port:
        description: Port on 127.0.0.1 of every node that leads to an API server that is ready.
        type: int
        default: 7443
      kubernetes_node_kubelet_port:
        description: Port of the kubelet.
        type: int
        default: 10250
      kubernetes_node_images:
        description: Images of the lock file that the node gets in advance. By default those that every node needs, and on
          control planes those of their programs.
        type: list
        elements: str
      kubernetes_node_pull:
        description: Whether containerd fetches images from their registries when the mirror has none, as with a mirror of
          vendors' releases.
        type: bool
        default: false
      kubernetes_node_mirror_url:
        description: 'Web server that serves the mirror''s directory. Empty: the controller brings what is missing.'
        type: str
        default: ''
      kubernetes_node_registries:
        description: 'Where containerd finds registries: the text of hosts.toml by registry.'
        type: dict
        default: {}
      kubernetes_node_memory:
        description: MiB of memory that a host needs; nothing is installed on one with less.
        type: int
        default: 1700
      kubernetes_node_modules:
        description: Kernel modules that a node needs, each with a path that exists when it is loaded.
        type: dict
        default:
          br_netfilter: /proc/sys/net/bridge
          nf_conntrack: /proc/sys/net/netfilter/nf_conntrack_max
          overlay: /sys/module/overlay
      kubernetes_node_sysctl_network:
        description: Settings of the host's network stack.
        type: dict
        default:
          net.ipv4.ip_forward: 1
          net.bridge.bridge-nf-call-iptables: 1
          net.bridge.bridge-nf-call-ip6tables: 1
      kubernetes_node_sysctl_machine:
        description: Kernel settings of the whole machine. The kubelet refuses to start with others.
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
        description: For hosts without CAP_SYS_RESOURCE, such as containers. Then no container is less likely to be killed
          for memory than containerd itself.
        type: bool
        default: false
      kubernetes_node_pod_mtu:
        description: Bytes in a packet of a pod, 50 less than in one of the host; 0 when the site's own network plugin decides.
        type: int
        default: 1450
      kubernetes_node_network_policies:
        description: 'Whether kube-network-policies runs in the cluster, as `site_network_policies: true` says.'
        type: bool
        default: false
      kubernetes_node_runtime:
        description: 'What starts containers: `runc`, or `crun`, with which pods can have a user namespace of their own (hostUsers:
          false). A change is for new pods.'
        type: str
        choices: [runc, crun]
        default: runc
      kubernetes_node_drain_timeout:
        description: Seconds that an upgrade waits for a node to become empty, and to be ready again.
        type: int
        default: 300
      kubernetes_node_kubelet:
        description: Settings of the kubelet. They win over those that kubeadm writes for the whole cluster.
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
        description: Settings of the kubelet that differ at this site or on this host. They win over kubernetes_node_kubelet,
          key by key.
        type: dict
        default: {}
  verify:
    short_description: Check a node of Kubernetes
    description: Reads only. Takes the variables of the entry point main.
    options: {}
  maintenance:
    short_description: Drain a node before a rolling reboot or restart, and uncordon it afterwards
    description: Takes the variables of the entry point main.
    options:
      maintenance_state:
        description: Whether the node's turn begins or ends.
        type: str
        choices: [begin, end]
        required: true
      maintenance_serving:
        description: The hosts that served when the operation began, by service.
        type: dict
        required: true
  upgrade:
    short_description: Bring a node to the version of the lock file
    description: Takes the variables of the entry point main. The verb upgrade of kubernetes calls it when it is a node's
      turn.
    options:
      upgraded_guard:
        description: How a control plane asks whether it may stop.
        type: dict
