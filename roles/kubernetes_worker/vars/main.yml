---
__kubernetes_worker_self: "{{ lookup('holdfast.platform.hosts', 'kubernetes_worker') | selectattr('name', 'equalto', inventory_hostname) | first }}"
__kubernetes_worker_certificate: "-----BEGIN CERTIFICATE-----[^-]+-----END CERTIFICATE-----"

# The configuration passed to kubeadm. The file on the host is only for reference.
__kubernetes_worker_config: "{{ role_path }}/templates/etc/kubernetes/kubeadm.yaml.j2"
