---
__prometheus_packages: [prometheus, promtool]
__prometheus_minimum: [{service: Prometheus, versions: {prometheus: "2.53"}}]
__prometheus_unit: prometheus.service
__prometheus_pki: /etc/holdfast/pki/prometheus
__prometheus_self: "{{ prometheus_members | selectattr('name', 'equalto', inventory_hostname) | first }}"
__prometheus_url: "https://{{ __prometheus_self.address }}:{{ prometheus_port }}"
__prometheus_options:
  - "--web.listen-address={{ __prometheus_self.address }}:{{ prometheus_port }}"
  - --web.config.file=/etc/holdfast/prometheus/web.yml
  - "--web.external-url=https://{{ __prometheus_self.fqdn }}:{{ prometheus_port }}/"
  - "--storage.tsdb.retention.time={{ prometheus_retention_time | holdfast.platform.typed('prometheus_retention_time') }}"
  - "--storage.tsdb.retention.size={{ __prometheus_bytes ~ 'B' if __prometheus_bytes % 2 ** 30 else (__prometheus_bytes // 2 ** 30) ~ 'GB' }}"
__prometheus_bytes: "{{ prometheus_retention_size | holdfast.platform.typed('prometheus_retention_size') }}"
__prometheus_interval: "{{ prometheus_interval | holdfast.platform.typed('prometheus_interval') }}"

__prometheus_rule_files: >-
  {{ query('holdfast.platform.documents', prometheus_rule_files | holdfast.platform.listed, format='text', variable='prometheus_rule_files')
  | holdfast.platform.prometheus_rule_files('/etc/holdfast/prometheus/rules') | holdfast.platform.deprecated_alerts }}

# Credentials for users and applications. The user name alternates with each password, so that both logins work during a rotation.
__prometheus_user: "{{ lookup('holdfast.platform.user', 'prometheus/web', 'admin') }}"
__prometheus_password: "{{ lookup('holdfast.platform.secret', 'prometheus/web') }}"

# Templates shared by Prometheus and Alertmanager: the allowed users, and the credentials for clients on this host.
__prometheus_common: "{{ role_path }}/../_common/templates/"
__prometheus_files:
  /etc/systemd/system/prometheus.service.d/*: {effect: none}      # takes effect at the next start
  /etc/default/prometheus: {effect: restart}
  /etc/prometheus/prometheus.yml: {group: prometheus, mode: "0640"}
  /etc/holdfast/prometheus/web.yml:      # reloaded for each connection
    {group: prometheus, mode: "0640", effect: none, content: "{{ lookup('ansible.builtin.template', __prometheus_common ~ 'web.yml.j2') }}"}
  /etc/holdfast/prometheus/client.yml:
    {mode: "0600", unit: null, effect: none, content: "{{ lookup('ansible.builtin.template', __prometheus_common ~ 'client.yml.j2') }}"}

# The CA that verifies the site's servers, and the client certificate that Prometheus presents to them.
__prometheus_tls: "{{ {'ca_file': __prometheus_pki ~ '/ca.crt'} | combine(__prometheus_client_cert) }}"
__prometheus_client_cert: {cert_file: "{{ __prometheus_pki }}/prometheus.crt", key_file: "{{ __prometheus_pki }}/prometheus.key"}
__prometheus_pem: "-----BEGIN CERTIFICATE-----[^-]+-----END CERTIFICATE-----"      # a CA secret also contains the private key

# The site's own Alertmanagers and their credentials.
__prometheus_alertmanagers: >-
  {{ lookup('holdfast.platform.hosts', 'alertmanager') | holdfast.platform.endpoints(lookup('holdfast.platform.port', 'alertmanager', 'web')) }}
__prometheus_alertmanager_user: "{{ lookup('holdfast.platform.user', 'alertmanager/web', 'admin') if __prometheus_alertmanagers else '' }}"
__prometheus_alertmanager_password: "{{ lookup('holdfast.platform.secret', 'alertmanager/web') if __prometheus_alertmanagers else '' }}"

# The API servers through which pods are scraped, this zone's first.
__prometheus_api_servers: >-
  {{ lookup('holdfast.platform.hosts', 'kubernetes') | holdfast.platform.spread(__prometheus_self.zone)
  if lookup('holdfast.platform.hosts', 'kubernetes_apps') else [] }}

# Members that are probed from another zone, and their probers.
__prometheus_probes: "{{ lookup('holdfast.platform.catalog', 'probes') }}"

# The host names of each job.
__prometheus_expected_targets: >-
  {{ dict(prometheus_jobs | map(attribute='job') | zip(prometheus_jobs | map(attribute='hosts') | map('map', attribute='name') | map('list'))) }}

__prometheus_stopped: "{{ 'start ' ~ __prometheus_unit in __prometheus_pending.steps | default([]) }}"
__prometheus_guard: >-
  {{ lookup('holdfast.platform.guard', 'prometheus', lock=false)
  | combine({'kind': 'prometheus', 'access': {'user': __prometheus_user, 'password': __prometheus_password}}, recursive=true) }}
