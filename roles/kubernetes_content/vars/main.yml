---
# The inventory's declarations, converted to API objects.
__kubernetes_content_names: "{{ kubernetes_content_hosts | map(attribute='name') }}"
__kubernetes_content_declared:
  kubernetes_content_region: "{{ kubernetes_content_region }}"
  kubernetes_content_service_network: "{{ kubernetes_content_service_network }}"
  kubernetes_content_pools: "{{ kubernetes_content_pools }}"
  kubernetes_content_nodes: "{{ kubernetes_content_nodes }}"
  kubernetes_content_namespaces: "{{ kubernetes_content_namespaces }}"
  kubernetes_content_access: >-
    {{ {'cluster-admin': ['sso:admin'], 'view': ['sso:viewer']} | combine(kubernetes_content_access, list_merge='append_rp')
    if lookup('holdfast.platform.sso', 'kubernetes') else kubernetes_content_access }}
  kubernetes_content_priority_classes: "{{ kubernetes_content_priority_classes }}"
  kubernetes_content_storage_classes: "{{ kubernetes_content_storage_classes }}"
  kubernetes_content_local_volumes: "{{ kubernetes_content_local_volumes }}"
__kubernetes_content_site: >-
  {{ __kubernetes_content_declared | holdfast.platform.kubernetes_content(kubernetes_content_hosts,
     lookup('holdfast.platform.of_hosts', *__kubernetes_content_names, variable='pool')) }}

# The ApplySet: the cluster's add-ons, then the declared objects.
__kubernetes_content_set: holdfast-base
__kubernetes_content_manifests: >-
  {{ ['coredns'] + (['kube-proxy'] if kubernetes_content_kube_proxy | bool else []) + (['flannel'] if kubernetes_content_cni == 'flannel' else [])
     + (['kube-network-policies'] if kubernetes_content_network_policies | bool else [])
     + (['metrics-server'] if kubernetes_content_metrics_replicas | int else []) + (['metrics'] if [kubernetes_content_metrics_tokens] | flatten else []) }}
__kubernetes_content_files: "{{ __kubernetes_content_manifests | map('regex_replace', '^(.*)$', '_content/\\1.yml.j2') }}"
__kubernetes_content_objects: >-
  {{ (query('ansible.builtin.template', *__kubernetes_content_files) | map('from_yaml_all') | map('list') | flatten(levels=1))
     + kubernetes_content_cni_objects + __kubernetes_content_site.objects }}

__kubernetes_content_images:
  kube-proxy: "{{ lookup('holdfast.platform.image', 'kube-proxy') }}"
  coredns: "{{ lookup('holdfast.platform.image', 'coredns') }}"
  flannel: "{{ lookup('holdfast.platform.image', 'flannel') }}"
  metrics-server: "{{ lookup('holdfast.platform.image', 'metrics-server') }}"
