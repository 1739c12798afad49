---
# Nodes
# -----
# All nodes of this cluster, each with `name`, `address`, `zone` and `fqdn`.
kubernetes_content_hosts: "{{ lookup('holdfast.platform.hosts', 'kubernetes_node') }}"

# Control plane nodes, each with `name`, `address`, `zone` and `fqdn`.
kubernetes_content_control_planes: "{{ lookup('holdfast.platform.hosts', 'kubernetes') }}"

# Value of the nodes' region label. The zone label comes from the site.
kubernetes_content_region: "{{ site_name | default('holdfast') }}"

# Node `labels`, `annotations` and `taints`, by pool name. Entries that are no longer declared are removed; those set by others are preserved.
kubernetes_content_pools: {}

# Node `labels`, `annotations` and `taints`, by node name. They override those of the pool.
kubernetes_content_nodes: {}

# Network
# -------
# Pod CIDR. It cannot be changed after bootstrap.
kubernetes_content_pod_network: "{{ site_pod_network | default('10.244.0.0/16') }}"

# Service CIDR. It cannot be changed after bootstrap.
kubernetes_content_service_network: "{{ site_service_network | default('10.96.0.0/16') }}"

# Port of the node-local API load balancer.
kubernetes_content_balancer_port: "{{ lookup('holdfast.platform.port', 'kubernetes_node', 'balancer') }}"

# Port of the API servers.
kubernetes_content_api_port: "{{ lookup('holdfast.platform.port', 'kubernetes', 'api') }}"

# CNI plugin that connects pods across nodes: `flannel` (VXLAN), or `none` if the site provides a custom plugin. Set `site_cni: none` for all hosts instead of
# this variable, so that containerd also leaves the pod network to that plugin.
kubernetes_content_cni: "{{ site_cni | default('flannel') }}"

# Manifests of a custom CNI plugin. They are applied with the other objects, which need the plugin to become ready.
kubernetes_content_cni_objects: []

# Whether to run kube-proxy. Disable it if the CNI plugin replaces kube-proxy.
kubernetes_content_kube_proxy: true

# Whether to run kube-network-policies, which enforces network policies. Set `site_network_policies: true` for all hosts instead of this variable, so that
# nodes also get the image.
kubernetes_content_network_policies: "{{ site_network_policies | default(false) }}"

# Whether a custom CNI plugin enforces network policies; flannel does not. `verify` warns if nothing enforces them.
kubernetes_content_enforces_policies: false

# UDP port for flannel's VXLAN traffic between nodes.
kubernetes_content_vxlan_port: "{{ lookup('holdfast.platform.port', 'kubernetes_node', 'vxlan') }}"

# Connection tracking limits that kube-proxy sets on nodes, in KubeProxyConfiguration format. 0 keeps the kernel's value.
kubernetes_content_conntrack: {maxPerCore: 32768, min: 131072, tcpEstablishedTimeout: 24h0m0s, tcpCloseWaitTimeout: 1h0m0s}

# DNS
# ---
# DNS domain for Services and pods.
kubernetes_content_dns_domain: cluster.local

# Upstream DNS servers for names outside the cluster, as addresses or as a file such as the node's resolv.conf.
kubernetes_content_dns_forward: [/etc/resolv.conf]

# Names of the site's services that pods can resolve, each with `name` and `address`. Defaults to all of them at sites with kubernetes_apps.
kubernetes_content_dns_names: "{{ lookup('holdfast.platform.catalog', 'names') if lookup('holdfast.platform.hosts', 'kubernetes_apps') else [] }}"

# Seconds to cache DNS responses for names outside the cluster.
kubernetes_content_dns_cache: 30

# Number of CoreDNS replicas. Defaults to one per zone, which serves that zone, and at least two.
kubernetes_content_dns_replicas: "{{ [2, kubernetes_content_hosts | map(attribute='zone') | unique | length] | max }}"

# Metrics
# -------
# Number of metrics-server replicas, which report pod resource usage to `kubectl top` and autoscalers. 0 disables metrics-server.
kubernetes_content_metrics_replicas: 2

# Tokens for scraping metrics from API servers and kubelets, at sites with Prometheus.
kubernetes_content_metrics_tokens: >-
  {{ query('holdfast.platform.secret', 'kubernetes/metrics', version='accepted')
     if lookup('holdfast.platform.sources', 'node_exporter', 'metrics') else [] }}

# Storage
# -------
# Storage classes by name, each with `provisioner` (a CSI driver; omit it for local volumes), `default`, `parameters`, `expandable`, `reclaim` (Retain or
# Delete) and `mount_options`.
kubernetes_content_storage_classes:
  fast-ssd: {}
  standard-ssd: {default: true}

# Node directories that pods can claim as local volumes, each with `node`, `path` (which must exist), `size` and `class`.
kubernetes_content_local_volumes: []

# Namespaces
# ----------
# Namespaces by name, each with `labels`, `access` (user groups by ClusterRole), `pod_security` (by default, `enforce` is baseline, and `audit` and `warn` are
# restricted), `quota` (the hard limits of a ResourceQuota), `limits` (container limits in LimitRange format), `deny` (true by default, which denies all
# traffic that no policy allows, except DNS queries), `allow` (NetworkPolicy specs by name), `disruption_budgets` (PodDisruptionBudget specs) and
# `autoscalers` (HorizontalPodAutoscaler specs by Deployment name; they target 70% of requested CPU and 80% of requested memory unless `metrics` is set).
kubernetes_content_namespaces: {}

# Cluster-wide permissions, as user groups by ClusterRole, such as `view: [developers]`.
kubernetes_content_access: {}

# Priority classes by name, each with `value`, `description` and `preempts` (true by default). They decide which pods take precedence when resources are
# scarce.
kubernetes_content_priority_classes:
  infrastructure: {value: 100000, description: What applications need to run}
  application: {value: 1000, description: What serves users}
  batch: {value: -1000, preempts: false, description: What can wait}

# Timeouts
# --------
# Seconds to wait for nodes to get their certificates.
kubernetes_content_nodes_timeout: 60

# Seconds to wait for all declared objects to become ready.
kubernetes_content_timeout: 300
