---
argument_specs:
  main:
    short_description: Reconcile the nodes, add-ons and namespaces of a Kubernetes cluster
    description: The variables in defaults/main.yml, with their types.
    options:
      kubernetes_content_hosts:
        description: All nodes of this cluster, each with `name`, `address`, `zone` and `fqdn`. Defaults to the hosts in the kubernetes_node group.
        type: list
        elements: dict
      kubernetes_content_control_planes:
        description: Control plane nodes, each with `name`, `address`, `zone` and `fqdn`. Defaults to the hosts in the kubernetes group.
        type: list
        elements: dict
      kubernetes_content_region:
        description: Value of the nodes' region label. The zone label comes from the site.
        type: str
        default: site_name | default('holdfast')
      kubernetes_content_pools:
        description: Node `labels`, `annotations` and `taints`, by pool name. Entries that are no longer declared are removed; those set by others are
          preserved.
        type: dict
        default: {}
      kubernetes_content_nodes:
        description: Node `labels`, `annotations` and `taints`, by node name. They override those of the pool.
        type: dict
        default: {}
      kubernetes_content_pod_network:
        description: Pod CIDR. It cannot be changed after bootstrap.
        type: str
        default: site_pod_network | default('10.244.0.0/16')
      kubernetes_content_service_network:
        description: Service CIDR. It cannot be changed after bootstrap.
        type: str
        default: site_service_network | default('10.96.0.0/16')
      kubernetes_content_balancer_port:
        description: Port of the node-local API load balancer.
        type: int
        default: 7443
      kubernetes_content_api_port:
        description: Port of the API servers.
        type: int
        default: 6443
      kubernetes_content_cni:
        description: 'CNI plugin that connects pods across nodes: `flannel` (VXLAN), or `none` if the site provides a custom plugin. Set `site_cni: none` for
          all hosts instead of this variable, so that containerd also leaves the pod network to that plugin.'
        type: str
        choices:
          - flannel
          - none
        default: flannel
      kubernetes_content_cni_objects:
        description: Manifests of a custom CNI plugin. They are applied with the other objects, which need the plugin to become ready.
        type: list
        elements: dict
        default: []
      kubernetes_content_kube_proxy:
        description: Whether to run kube-proxy. Disable it if the CNI plugin replaces kube-proxy.
        type: bool
        default: true
      kubernetes_content_network_policies:
        description: 'Whether to run kube-network-policies, which enforces network policies. Set `site_network_policies: true` for all hosts instead of this
          variable, so that nodes also get the image.'
        type: bool
        default: false
      kubernetes_content_enforces_policies:
        description: Whether a custom CNI plugin enforces network policies; flannel does not. `verify` warns if nothing enforces them.
        type: bool
        default: false
      kubernetes_content_vxlan_port:
        description: UDP port for flannel's VXLAN traffic between nodes.
        type: int
        default: 8472
      kubernetes_content_conntrack:
        description: Connection tracking limits that kube-proxy sets on nodes, in KubeProxyConfiguration format. 0 keeps the kernel's value.
        type: dict
        default:
          maxPerCore: 32768
          min: 131072
          tcpEstablishedTimeout: 24h0m0s
          tcpCloseWaitTimeout: 1h0m0s
      kubernetes_content_dns_domain:
        description: DNS domain for Services and pods.
        type: str
        default: cluster.local
      kubernetes_content_dns_forward:
        description: Upstream DNS servers for names outside the cluster, as addresses or as a file such as the node's resolv.conf.
        type: list
        elements: str
        default:
          - /etc/resolv.conf
      kubernetes_content_dns_names:
        description: Names of the site's services that pods can resolve, each with `name` and `address`. Defaults to all of them at sites with kubernetes_apps.
        type: list
        elements: dict
      kubernetes_content_dns_cache:
        description: Seconds to cache DNS responses for names outside the cluster.
        type: int
        default: 30
      kubernetes_content_dns_replicas:
        description: Number of CoreDNS replicas. Defaults to one per zone, which serves that zone, and at least two.
        type: int
      kubernetes_content_metrics_replicas:
        description: Number of metrics-server replicas, which report pod resource usage to `kubectl top` and autoscalers. 0 disables metrics-server.
        type: int
        default: 2
      kubernetes_content_metrics_tokens:
        description: Tokens for scraping metrics from API servers and kubelets, at sites with Prometheus. Defaults to the accepted values of the secret
          kubernetes/metrics at those sites.
        type: list
        elements: str
        no_log: true
      kubernetes_content_storage_classes:
        description: Storage classes by name, each with `provisioner` (a CSI driver; omit it for local volumes), `default`, `parameters`, `expandable`,
          `reclaim` (Retain or Delete) and `mount_options`.
        type: dict
        default:
          fast-ssd: {}
          standard-ssd:
            default: true
      kubernetes_content_local_volumes:
        description: Node directories that pods can claim as local volumes, each with `node`, `path` (which must exist), `size` and `class`.
        type: list
        elements: dict
        default: []
      kubernetes_content_namespaces:
        description: Namespaces by name, each with `labels`, `access` (user groups by ClusterRole), `pod_security` (by default, `enforce` is baseline, and
          `audit` and `warn` are restricted), `quota` (the hard limits of a ResourceQuota), `limits` (container limits in LimitRange format), `deny` (true by
          default, which denies all traffic that no policy allows, except DNS queries), `allow` (NetworkPolicy specs by name), `disruption_budgets`
          (PodDisruptionBudget specs) and `autoscalers` (HorizontalPodAutoscaler specs by Deployment name; they target 70% of requested CPU and 80% of
          requested memory unless `metrics` is set).
        type: dict
        default: {}
      kubernetes_content_access:
        description: 'Cluster-wide permissions, as user groups by ClusterRole, such as `view: [developers]`.'
        type: dict
        default: {}
      kubernetes_content_priority_classes:
        description: Priority classes by name, each with `value`, `description` and `preempts` (true by default). They decide which pods take precedence when
          resources are scarce.
        type: dict
        default:
          infrastructure:
            value: 100000
            description: What applications need to run
          application:
            value: 1000
            description: What serves users
          batch:
            value: -1000
            preempts: false
            description: What can wait
      kubernetes_content_nodes_timeout:
        description: Seconds to wait for nodes to get their certificates.
        type: int
        default: 60
      kubernetes_content_timeout:
        description: Seconds to wait for all declared objects to become ready.
        type: int
        default: 300
  verify:
    short_description: Check a Kubernetes cluster and its managed objects
    description: Read-only. Takes the variables of the main entry point.
    options: {}
