---
# Package names on the supported distributions.
__kubernetes_node_packages:
  - conntrack
  - ethtool
  - haproxy
  - iproute2
  - iptables
  - kmod
  - nftables
  - "{{ kubernetes_node_runtime }}"
# Backup tools for control plane nodes. Installing them here saves a second package task in the kubernetes role.
__kubernetes_node_control_packages: [openssh-client, restic]
__kubernetes_node_units: >-
  {{ ['containerd.service', 'kubernetes-balancer.service', 'kubelet.service'] + ([__kubernetes_node_timer] if __kubernetes_node_monitored else []) }}
# The metrics timer runs only if node_exporter is scraped.
__kubernetes_node_monitored: "{{ lookup('holdfast.platform.sources', 'node_exporter', 'metrics') | length > 0 }}"
__kubernetes_node_timer: holdfast-kubernetes-figures.timer

# This host.
__kubernetes_node_self: "{{ kubernetes_node_members | selectattr('name', 'equalto', inventory_hostname) | first }}"
__kubernetes_node_is_control: "{{ kubernetes_node_control_planes | selectattr('name', 'equalto', inventory_hostname) | length > 0 }}"

# The kubelet and kube-proxy in nftables mode are tested with kernel 5.13 and newer (kubernetes.io, Virtual IPs and Service Proxies).
__kubernetes_node_requires:
  kernel: "5.13"
  memory: "{{ kubernetes_node_memory }}"
  swap: false
  controllers: [cpu, cpuset, memory, pids]
  modules: "{{ kubernetes_node_modules }}"
  unit: kubernetes-balancer.service
  ports: "{{ [kubernetes_node_balancer_port, kubernetes_node_kubelet_port] + ([kubernetes_node_api_port] if __kubernetes_node_is_control else []) }}"

# Binaries. A joined node keeps its Kubernetes version; only an upgrade changes it.
__kubernetes_node_artifacts: "{{ ['containerd', 'cni-plugins', 'kubernetes'] + (['etcd'] if __kubernetes_node_is_control else []) }}"
__kubernetes_node_joined: /etc/kubernetes/kubelet.conf

# Target version of an upgrade, and the control plane node that drains and uncordons this node.
__kubernetes_node_target: "v{{ lookup('holdfast.platform.artifact', 'kubernetes') }}"
__kubernetes_node_delegate: "{{ kubernetes_node_control_planes | map(attribute='name') | intersect(ansible_play_hosts) | first }}"

# Files with non-default bundle settings.
__kubernetes_node_files:
  /etc/containerd/config.toml: {unit: containerd.service, effect: restart, comments: "#"}
  /etc/containerd/pods.conflist: {unit: containerd.service, effect: restart, when: "{{ kubernetes_node_pod_mtu | int > 0 }}"}
  /etc/haproxy/kubernetes.cfg: {unit: kubernetes-balancer.service, effect: reload, comments: "#"}
  /etc/kubernetes/kubelet.conf.d/*: {mode: "0600", unit: kubelet.service, effect: restart}          # CIS 4.1.9, and 4.1.1 below
  /etc/modules-load.d/70-kubernetes.conf: {unit: systemd-modules-load.service, effect: restart, when: "{{ kubernetes_node_modules | length > 0 }}"}
  /etc/sysctl.d/70-kubernetes.conf: {unit: systemd-sysctl.service, effect: restart}
  /etc/systemd/system/containerd.service: {unit: containerd.service, effect: restart, comments: "#"}
  /etc/systemd/system/containerd.service.d/*: {unit: null, effect: none}            # takes effect at the next restart
  /etc/systemd/system/haproxy.service.d/*: {unit: null, effect: none}
  /etc/systemd/system/kubelet.service: {mode: "0600", unit: kubelet.service, effect: restart}
  /etc/systemd/system/kubernetes-balancer.service: {unit: null, effect: none}      # takes effect at the next start
  /etc/systemd/system/holdfast-kubernetes-figures.*: {unit: "{{ __kubernetes_node_timer }}", effect: restart, when: "{{ __kubernetes_node_monitored }}"}
  /usr/local/lib/holdfast/kubernetes_node/figures:
    mode: "0755"
    unit: null
    effect: none
    when: "{{ __kubernetes_node_monitored }}"
    content: "#!/usr/bin/python3\n{{ lookup('ansible.builtin.file', role_path ~ '/../../plugins/module_utils/_kubernetes/metrics.py') }}\n"

# containerd reads these at each pull.
__kubernetes_node_registry_files: >-
  {{ dict(kubernetes_node_registries | map('regex_replace', '^(.*)$', '/etc/containerd/certs.d/\1/hosts.toml')
          | zip(kubernetes_node_registries | dict2items(value_name='content') | map('dict2items')
                | map('rejectattr', 'key', 'equalto', 'key') | map('list') | map('items2dict'))) }}

# The site's registry, and the URLs of its members. Those in this node's zone come first. A site's own service of that name may lack the port.
__kubernetes_node_registry_members: "{{ lookup('holdfast.platform.hosts', 'registry') if __kubernetes_node_registry_port else [] }}"
__kubernetes_node_registry_port: "{{ lookup('holdfast.platform.port', 'registry', 'pull', errors='ignore') }}"
__kubernetes_node_site_registry: "registry.{{ site_domain | default('internal') }}:{{ __kubernetes_node_registry_port }}"
__kubernetes_node_mirrors: >-
  {{ (__kubernetes_node_registry_members | selectattr('zone', 'equalto', __kubernetes_node_self.zone)
      + __kubernetes_node_registry_members | rejectattr('zone', 'equalto', __kubernetes_node_self.zone))
     | holdfast.platform.endpoints(__kubernetes_node_registry_port) }}
__kubernetes_node_mirrored: "{{ kubernetes_node_mirrored_registries | holdfast.platform.listed }}"
__kubernetes_node_mirror_files: >-
  {{ dict(([__kubernetes_node_site_registry] + __kubernetes_node_mirrored) | map('regex_replace', '^(.*)$', '/etc/containerd/certs.d/\1/hosts.toml')
          | product([{'template': '_hosts.toml.j2'}])) if __kubernetes_node_registry_members else {} }}

# The effective kubelet configuration.
__kubernetes_node_kubelet: >-
  {{ {'apiVersion': 'kubelet.config.k8s.io/v1beta1', 'kind': 'KubeletConfiguration'}
     | combine(kubernetes_node_kubelet | combine(kubernetes_node_kubelet_extra, recursive=true)
               | holdfast.platform.unreserved('kubernetes_node_kubelet_extra', __kubernetes_node_kubelet_required),
               __kubernetes_node_kubelet_required, recursive=true) }}
__kubernetes_node_kubelet_required:
  port: "{{ kubernetes_node_kubelet_port }}"
  cgroupDriver: systemd
  rotateCertificates: true
  serverTLSBootstrap: true

# A configuration change restarts all kubelets, so the configuration must be valid. The kubelet has no validate-only option. With only one
# flag of a required pair, it exits after validating its configuration and before doing anything else.
__kubernetes_node_kubelet_check: |-
  ! timeout 60 /usr/local/bin/kubelet --config /etc/kubernetes/kubelet.conf.d/10-holdfast.conf --exit-on-lock-contention 2>&1 |
  grep -E 'failed to (load|validate) kubelet config'

# Units to restart because their binaries changed, in addition to those whose files changed.
__kubernetes_node_binary_effects: >-
  {{ ({'containerd.service': 'restart'} if __kubernetes_node_binaries.binaries | intersect(['containerd', 'containerd-shim-runc-v2']) else {})
     | combine({'kubelet.service': 'restart'} if 'kubelet' in __kubernetes_node_binaries.binaries else {}) }}
