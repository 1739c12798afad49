---
# The site's own network plugin, which also replaces kube-proxy.
site_cni: none
kubernetes_content_cni_objects: "{{ lookup('ansible.builtin.template', site_directory ~ '/files/network.yml.j2') | from_yaml_all | list }}"
kubernetes_content_kube_proxy: false
