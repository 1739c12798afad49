---
__registry_packages: [docker-registry, skopeo, ca-certificates]
# Debian's unit runs the read-only listener.
__registry_units: [docker-registry.service, docker-registry-push.service]
__registry_pki: /etc/holdfast/pki/registry
__registry_ca: "{{ __registry_pki }}/ca.crt"
__registry_guard: "{{ lookup('holdfast.platform.guard', 'registry', lock=false) }}"

__registry_self: "{{ registry_members | selectattr('name', 'equalto', inventory_hostname) | first }}"
__registry_pull_port: "{{ lookup('holdfast.platform.port', 'registry', 'pull') }}"
__registry_urls:
  pull: "{{ [__registry_self] | holdfast.platform.endpoints(__registry_pull_port) | first }}"
  push: "{{ [__registry_self] | holdfast.platform.endpoints(lookup('holdfast.platform.port', 'registry', 'push')) | first }}"
__registry_health: {url: "{{ __registry_urls.pull }}/v2/", ca: "{{ __registry_ca }}", failure_message: the registry does not serve pulls}
__registry_is_shared: "{{ 'object_store' in registry_storage }}"

# The role's own account, and the accounts of all users.
__registry_admin: "{{ lookup('holdfast.platform.credentials', [{'secret': 'registry/admin', 'user': 'holdfast', 'own': true}]) | first }}"
__registry_accounts: >-
  {{ lookup('holdfast.platform.accounts', 'registry', {'holdfast': {'secret': 'registry/admin', 'own': true}} | combine(registry_users)) }}

__registry_content:
  images: "{{ registry_images | holdfast.platform.listed }}"
  charts: "{{ registry_charts | holdfast.platform.listed }}"
  name: "registry.{{ site_domain | default('internal') }}:{{ __registry_pull_port }}"
  pull: "{{ __registry_urls.pull }}"
  push: "{{ __registry_urls.push }}"
  ca: "{{ __registry_ca }}"
  user: "{{ __registry_admin.user }}"
  password: "{{ __registry_admin.password }}"

__registry_files:
  /etc/holdfast/registry/*: {group: docker-registry, mode: "0640"}
  /etc/holdfast/registry/htpasswd: {effect: none}      # read again whenever it changes
  /etc/holdfast/registry/pull.yml: {unit: docker-registry.service, comments: "#"}
  /etc/holdfast/registry/push.yml: {unit: docker-registry-push.service, comments: "#"}
  /etc/systemd/system/docker-registry.service.d/*: {unit: docker-registry.service, comments: "#"}
  /etc/systemd/system/docker-registry-push.service: {unit: docker-registry-push.service, comments: "#"}

__registry_s3_key: "{{ lookup('holdfast.platform.credentials', [{'secret': 'object_store/registry'}]) | first }}"
