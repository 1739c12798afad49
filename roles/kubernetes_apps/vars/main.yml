---
__kubernetes_apps_ca: /etc/holdfast/ca.crt
__kubernetes_apps_credentials: "{{ lookup('holdfast.platform.kubernetes_credentials', kubernetes_apps_credentials) }}"

# A site's own service named registry may lack the port.
__kubernetes_apps_registry_port: "{{ lookup('holdfast.platform.port', 'registry', 'pull', errors='ignore') }}"
__kubernetes_apps_site_charts: >-
  {{ 'oci://registry.' ~ site_domain | default('internal') ~ ':' ~ __kubernetes_apps_registry_port ~ '/charts'
     if __kubernetes_apps_registry_port and lookup('holdfast.platform.hosts', 'registry') else '' }}

# The add-ons that other services of the site depend on need no declaration.
__kubernetes_apps_addons: >-
  {{ ({'pod-metrics': {}} if lookup('holdfast.platform.hosts', 'prometheus') else {})
     | combine({'traefik': {}} if lookup('holdfast.platform.hosts', 'kubernetes_gateway') else {},
               {'velero': {}} if lookup('holdfast.platform.hosts', 'velero') else {}, kubernetes_apps_addons) }}
