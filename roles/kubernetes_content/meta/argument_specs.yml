---
argument_specs:
  main:
    short_description: Bring nodes and base content of a Kubernetes cluster to what is declared
    description: The variables of defaults/main.yml, with their types.
    options:
      kubernetes_content_hosts:
        description: 'Hosts that are nodes of this cluster: name, address, zone and fqdn each. By default those of the group
          kubernetes_node.'
        type: list
        elements: dict
      kubernetes_content_control_planes:
        description: 'Control planes of this cluster: name, address, zone and fqdn each. By default the hosts of the group
          kubernetes.'
        type: list
        elements: dict
      kubernetes_content_region:
        description: Region that the nodes' labels name. The zone is that of the site.
        type: str
        default: site_name | default('holdfast')
      kubernetes_content_pools:
        description: Labels, annotations and taints of the nodes of a pool, by the pool's name. What is no longer declared
          is taken away; what others have set stays.
        type: dict
        default: {}
      kubernetes_content_nodes:
        description: Labels, annotations and taints of single nodes, by name. They win over those of the pool.
        type: dict
        default: {}
      kubernetes_content_pod_network:
        description: Network of pods; it can't change once the cluster is formed.
        type: str
        default: site_pod_network | default('10.244.0.0/16')
      kubernetes_content_service_network:
        description: Network of services; it can't change once the cluster is formed.
        type: str
        default: site_service_network | default('10.96.0.0/16')
      kubernetes_content_balancer_port:
        description: Port of the balancer on each node where the API answers.
        type: int
        default: 7443
      kubernetes_content_api_port:
        description: Port of the API servers.
        type: int
        default: 6443
      kubernetes_content_cni:
        description: What connects pods of different nodes, flannel, or none when the site has its own network plugin. Set
          site_cni for all hosts instead, so that containerd knows it, too.
        type: str
        choices:
          - flannel
          - none
        default: flannel
      kubernetes_content_cni_objects:
        description: Manifests of the site's own network plugin.
        type: list
        elements: dict
        default: []
      kubernetes_content_kube_proxy:
        description: Whether kube-proxy runs. Some network plugins do its work.
        type: bool
        default: true
      kubernetes_content_network_policies:
        description: 'Whether kube-network-policies runs, and enforces network policies. Say that with `site_network_policies:
          true` for all hosts, so that nodes get its image.'
        type: bool
        default: false
      kubernetes_content_enforces_policies:
        description: Whether the network plugin enforces NetworkPolicies. flannel does not. Say true for a plugin that does;
          verify warns otherwise.
        type: bool
        default: false
      kubernetes_content_vxlan_port:
        description: UDP port by which flannel connects the nodes.
        type: int
        default: 8472
      kubernetes_content_conntrack:
        description: Limits of connection tracking that kube-proxy sets on nodes, as KubeProxyConfiguration has them; 0 leaves
          the kernel's.
        type: dict
        default:
          maxPerCore: 32768
          min: 131072
          tcpEstablishedTimeout: 24h0m0s
          tcpCloseWaitTimeout: 1h0m0s
      kubernetes_content_dns_domain:
        description: DNS domain of services and pods.
        type: str
        default: cluster.local
      kubernetes_content_dns_forward:
        description: 'Name servers for names outside of the cluster: addresses, or a file such as the nodes'' own.'
        type: list
        elements: str
        default:
          - /etc/resolv.conf
      kubernetes_content_dns_cache:
        description: Seconds that answers about names outside of the cluster are kept.
        type: int
        default: 30
      kubernetes_content_dns_replicas:
        description: Number of CoreDNS servers. By default one for each zone, and at least two.
        type: int
      kubernetes_content_metrics_replicas:
        description: Number of metrics servers, which tell kubectl top and autoscalers what pods use; 0 is none.
        type: int
        default: 2
      kubernetes_content_metrics_tokens:
        description: Tokens with which API servers and kubelets are asked for figures. By default the accepted values of the
          secret kubernetes/metrics, at sites with Prometheus.
        type: list
        elements: str
        no_log: true
      kubernetes_content_storage_classes:
        description: 'Storage classes by their names: provisioner (a CSI driver; local volumes otherwise), default, parameters,
          expandable, reclaim (Retain or Delete) and mount_options.'
        type: dict
        default:
          fast-ssd: {}
          standard-ssd:
            default: true
      kubernetes_content_local_volumes:
        description: 'Directories of nodes that pods may claim: node, path (which has to be there), size and class each.'
        type: list
        elements: dict
        default: []
      kubernetes_content_namespaces:
        description: 'Namespaces by their names, each with: labels, access (groups of people by the ClusterRole that they
          have there), pod_security (enforce baseline, audit and warn restricted), quota (what a ResourceQuota calls hard),
          limits (of containers, as a LimitRange has them), deny (true: traffic that nothing allows is denied, but for questions
          to the name server), allow (specifications of NetworkPolicies by their names), disruption_budgets (of PodDisruptionBudgets)
          and autoscalers (of HorizontalPodAutoscalers by the name of the Deployment; they keep CPU at 70 % and memory at
          80 % of what pods request, if metrics says nothing else).'
        type: dict
        default: {}
      kubernetes_content_access:
        description: 'Who may do what in all namespaces: groups of people by their ClusterRole, such as `view: [developers]`.'
        type: dict
        default: {}
      kubernetes_content_priority_classes:
        description: 'Which pods go first when room is short: classes by their names, with value, description and preempts
          (true) each.'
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
        description: Seconds until nodes have their certificates.
        type: int
        default: 60
      kubernetes_content_timeout:
        description: Seconds until everything that is declared in the cluster is ready.
        type: int
        default: 300
  verify:
    short_description: Check a Kubernetes cluster and its content
    description: Reads only. Takes the variables of the entry point main.
    options: {}
