---
# Nodes
# -----
# Hosts that are nodes of this cluster, and its control planes: `name`, `address`, `zone` and `fqdn` each.
kubernetes_content_hosts: "{{ lookup('holdfast.platform.hosts', 'kubernetes_node') }}"
kubernetes_content_control_planes: "{{ lookup('holdfast.platform.hosts', 'kubernetes') }}"

# The region that nodes say they are in; the zone is the site's.
kubernetes_content_region: "{{ site_name | default('holdfast') }}"

# What the nodes of a pool bear: `labels`, `annotations` and `taints` by the pool's name. What is not declared any more is
# taken away; what others have set stays.
kubernetes_content_pools: {}

# The same of single nodes, by their names; it goes over what the pool says.
kubernetes_content_nodes: {}

# Network
# -------
# Networks of pods and of services; they can't change once the cluster is formed.
kubernetes_content_pod_network: "{{ site_pod_network | default('10.244.0.0/16') }}"
kubernetes_content_service_network: "{{ site_service_network | default('10.96.0.0/16') }}"

# Port of the balancer on each node where the API answers, and of the control planes themselves.
kubernetes_content_balancer_port: "{{ lookup('holdfast.platform.port', 'kubernetes_node', 'balancer') }}"
kubernetes_content_api_port: "{{ lookup('holdfast.platform.port', 'kubernetes', 'api') }}"

# What connects pods of different nodes: `flannel` (vxlan), or `none` where the site brings its own network plugin. Say that with `site_cni: none` for all
# hosts, so that containerd leaves the pods' network to it, too.
kubernetes_content_cni: "{{ site_cni | default('flannel') }}"

# Manifests of the site's own network plugin. They go to the cluster with all the rest, which needs it to become ready.
kubernetes_content_cni_objects: []

# Whether kube-proxy runs; not where the network plugin does its work.
kubernetes_content_kube_proxy: true

# Whether kube-network-policies runs, and enforces network policies. Say that with `site_network_policies: true` for all hosts, so that nodes get its image.
kubernetes_content_network_policies: "{{ site_network_policies | default(false) }}"

# Whether a plugin of the site's own enforces them. Where nothing does, `verify` says so.
kubernetes_content_enforces_policies: false

# UDP port of vxlan.
kubernetes_content_vxlan_port: "{{ lookup('holdfast.platform.port', 'kubernetes_node', 'vxlan') }}"

# Limits of connection tracking that kube-proxy sets on nodes, as KubeProxyConfiguration has them; 0 leaves the kernel's.
kubernetes_content_conntrack: {maxPerCore: 32768, min: 131072, tcpEstablishedTimeout: 24h0m0s, tcpCloseWaitTimeout: 1h0m0s}

# Names
# -----
# Domain of services and pods.
kubernetes_content_dns_domain: cluster.local

# Name servers of all other names: addresses, or a file such as the nodes' own.
kubernetes_content_dns_forward: [/etc/resolv.conf]

# Seconds that answers about other names are kept.
kubernetes_content_dns_cache: 30

# Number of CoreDNS servers: one in each zone, which is asked by its own zone, and two at least.
kubernetes_content_dns_replicas: "{{ [2, kubernetes_content_hosts | map(attribute='zone') | unique | length] | max }}"

# Metrics
# -------
# Number of metrics servers, which tell `kubectl top` and autoscalers what pods use; 0 is none.
kubernetes_content_metrics_replicas: 2

# Tokens with which API servers and kubelets are asked for figures, at sites with Prometheus.
kubernetes_content_metrics_tokens: >-
  {{ query('holdfast.platform.secret', 'kubernetes/metrics', version='accepted')
     if lookup('holdfast.platform.sources', 'node_exporter', 'metrics') else [] }}

# Storage
# -------
# Storage classes by their names: `provisioner` (a CSI driver; local volumes otherwise), `default`, `parameters`, `expandable`, `reclaim`
# (Retain or Delete) and `mount_options`.
kubernetes_content_storage_classes:
  fast-ssd: {}
  standard-ssd: {default: true}

# Directories of nodes that pods may claim: `node`, `path` (which has to be there), `size` and `class` each.
kubernetes_content_local_volumes: []

# Namespaces
# ----------
# Namespaces by their names, each with: `labels`, `access` (groups of people by the ClusterRole that they have there), `pod_security` (`enforce` baseline,
# `audit` and `warn` restricted), `quota` (what a ResourceQuota calls hard), `limits` (of containers, as a LimitRange has them), `deny` (true: traffic that
# nothing allows is denied, but for questions to the name server), `allow` (specifications of NetworkPolicies by their names), `disruption_budgets` (of
# PodDisruptionBudgets) and `autoscalers` (of HorizontalPodAutoscalers by the name of the Deployment; they keep CPU at 70 % and memory at 80 % of what pods
# request, if `metrics` says nothing else).
kubernetes_content_namespaces: {}

# Who may do what in all namespaces: groups of people by their ClusterRole, such as `view: [developers]`.
kubernetes_content_access: {}

# Which pods go first when room is short: classes by their names, with `value`, `description` and `preempts` (true) each.
kubernetes_content_priority_classes:
  infrastructure: {value: 100000, description: What applications need to run}
  application: {value: 1000, description: What serves users}
  batch: {value: -1000, preempts: false, description: What can wait}

# Time
# ----
# Seconds until nodes have their certificates, and until all of the content is ready.
kubernetes_content_nodes_timeout: 60
kubernetes_content_timeout: 300
