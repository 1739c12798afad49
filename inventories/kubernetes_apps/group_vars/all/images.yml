---
# The lab reaches no upstream registry. tests/lab/kubernetes_apps.py assembles these images, and you supply the charts: see docs/artifacts.md.
lab_mirror: "{{ lookup('ansible.builtin.env', 'HOLDFAST_MIRROR') or '/var/cache/holdfast/mirror' }}"
lab_registry: registry.{{ site_domain }}:5043/lab

registry_images:
  - {name: "{{ lab_registry }}/python:1", archive: "{{ lab_mirror }}/lab-images/python-1.tar"}
  - {name: "docker.io/traefik:v3.7.1", archive: "{{ lab_mirror }}/lab-images/traefik-v3.7.1.tar"}
  - {name: "docker.io/rancher/local-path-provisioner:v0.0.37", archive: "{{ lab_mirror }}/lab-images/local-path-provisioner-v0.0.37.tar"}
  - {name: "registry.k8s.io/kube-state-metrics/kube-state-metrics:v2.20.0", archive: "{{ lab_mirror }}/lab-images/kube-state-metrics-v2.20.0.tar"}
registry_charts: ["{{ lab_mirror }}/vendor/charts/*.tgz"]

kubernetes_apps_mirror_url: "{{ lab_packages_proxy }}/mirror"
kubernetes_apps_addons:
  traefik:
    values: {image: {tag: v3.7.1}, log: {level: "{{ lab_traefik_log | default('INFO') }}"}}
  kube-state-metrics: {}
  local-path-provisioner:
    values: {helperImage: {repository: "{{ lab_registry }}/python", tag: "1"}}
