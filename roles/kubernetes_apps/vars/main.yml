---
__kubernetes_apps_ca: /etc/holdfast/ca.crt
__kubernetes_apps_credentials: "{{ lookup('holdfast.platform.kubernetes_credentials', kubernetes_apps_credentials) }}"

# The add-ons that other services of the site depend on need no declaration.
__kubernetes_apps_addons: >-
  {{ ({'pod-metrics': {}} if lookup('holdfast.platform.hosts', 'prometheus') else {})
     | combine({'traefik': {}} if lookup('holdfast.platform.hosts', 'kubernetes_gateway') else {}, kubernetes_apps_addons) }}
