---
# The lab reaches no upstream registry. tests/lab/kubernetes_apps.py assembles `lab-images`, and you supply `vendor`: see docs/artifacts.md.
lab_mirror: "{{ lookup('ansible.builtin.env', 'HOLDFAST_MIRROR') or '/var/cache/holdfast/mirror' }}"
lab_registry: registry.{{ site_domain }}:5043/lab

registry_images:
  - {name: "{{ lab_registry }}/python:1", archive: "{{ lab_mirror }}/lab-images/python-1.tar"}
  - {name: "docker.io/rancher/local-path-provisioner:v0.0.37", archive: "{{ lab_mirror }}/lab-images/local-path-provisioner-v0.0.37.tar"}
  - {name: "quay.io/jetstack/cert-manager-cainjector:v1.21.1", archive: "{{ lab_mirror }}/vendor/images/cert-manager-cainjector.tar"}
  - {name: "quay.io/jetstack/cert-manager-controller:v1.21.1", archive: "{{ lab_mirror }}/vendor/images/cert-manager-controller.tar"}
  - {name: "quay.io/jetstack/cert-manager-startupapicheck:v1.21.1", archive: "{{ lab_mirror }}/vendor/images/cert-manager-startupapicheck.tar"}
  - {name: "quay.io/jetstack/cert-manager-webhook:v1.21.1", archive: "{{ lab_mirror }}/vendor/images/cert-manager-webhook.tar"}
  - {name: "ghcr.io/external-secrets/external-secrets:v2.9.0", archive: "{{ lab_mirror }}/vendor/images/external-secrets.tar"}
  - {name: "docker.io/velero/velero:v1.18.1", archive: "{{ lab_mirror }}/vendor/images/velero.tar"}
  - {name: "docker.io/velero/velero-plugin-for-aws:v1.14.4", archive: "{{ lab_mirror }}/vendor/images/velero-plugin-for-aws.tar"}
registry_charts: ["{{ lab_mirror }}/vendor/charts/*.tgz"]

kubernetes_apps_mirror_url: "{{ lab_packages_proxy }}/mirror"
