---
__ollama_packages: [haproxy, zstd, ca-certificates]
__ollama_units: [ollama.service, holdfast-ollama-proxy.service]
__ollama_pki: /etc/holdfast/pki/ollama
__ollama_store: /var/lib/ollama/models
__ollama_guard: "{{ lookup('holdfast.platform.guard', 'ollama', lock=false) }}"

__ollama_self: "{{ lookup('holdfast.platform.hosts', 'ollama') | selectattr('name', 'equalto', inventory_hostname) | first }}"
__ollama_url: "{{ [__ollama_self] | holdfast.platform.endpoints(lookup('holdfast.platform.port', 'ollama', 'api')) | first }}"
__ollama_server: "127.0.0.1:{{ lookup('holdfast.platform.port', 'ollama', 'server') }}"

# The site's users and those that applications ask for, and the role's own.
__ollama_site_users: "{{ lookup('holdfast.platform.provided', 'ollama_users', ollama_users) }}"
__ollama_accounts: "{{ lookup('holdfast.platform.accounts', 'ollama', __ollama_site_users | combine({'holdfast': {'secret': 'ollama/admin'}})) }}"
__ollama_declared: {ollama_models: "{{ ollama_models }}", ollama_users: "{{ ollama_users }}", ollama_environment: "{{ ollama_environment }}"}
# The models that differ from their declaration, according to the last listing.
__ollama_due: "{{ query('holdfast.platform.ollama_models', __ollama_declared, installed=__ollama_listed.json.models | default([])) }}"

__ollama_reserved_environment: {OLLAMA_HOST: "{{ __ollama_server }}", OLLAMA_MODELS: "{{ __ollama_store }}"}
__ollama_environment: >-
  {{ {'OLLAMA_NO_CLOUD': 1} | combine(ollama_environment | holdfast.platform.unreserved('ollama_environment', __ollama_reserved_environment),
     __ollama_reserved_environment) }}

__ollama_files:
  /etc/ollama/environment: {unit: ollama.service, mode: "0600"}
  /etc/ollama/haproxy.cfg: {unit: holdfast-ollama-proxy.service, effect: reload, comments: "#"}
  /etc/ollama/keys.map: {unit: holdfast-ollama-proxy.service, effect: reload, mode: "0600"}
  /etc/systemd/system/ollama.service: {unit: ollama.service, comments: "#"}
  /etc/systemd/system/holdfast-ollama-proxy.service: {unit: holdfast-ollama-proxy.service, comments: "#"}
