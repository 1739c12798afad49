---
__nginx_packages: "{{ ['nginx', 'ca-certificates'] + (['prometheus-nginx-exporter'] if __nginx_exporter_enabled else []) }}"
__nginx_unit: nginx.service
# Before 1.25.1, HTTP/2 is an option of the listening socket. In check mode, nginx may not be installed yet.
__nginx_has_http2_directive: >-
  {{ __nginx_installed.versions.nginx | default('1.25.1') | regex_search('\d+\.\d+\.\d+') is version('1.25.1', '>=') }}
# The exporter runs only if it is scraped. nginx verifies the client certificate and proxies the request to it.
__nginx_exporter_enabled: "{{ lookup('holdfast.platform.sources', 'nginx', 'metrics') | length > 0 }}"
__nginx_exporter: prometheus-nginx-exporter.service
__nginx_exporter_address: "127.0.0.1:{{ lookup('holdfast.platform.port', 'nginx', 'exporter') }}"
__nginx_units: "{{ [__nginx_unit] + ([__nginx_exporter] if __nginx_exporter_enabled else []) }}"
__nginx_pki: /etc/holdfast/pki/nginx
__nginx_address: "{{ (lookup('holdfast.platform.hosts', 'nginx') | selectattr('name', 'equalto', inventory_hostname) | first).address }}"
__nginx_http: "{{ lookup('holdfast.platform.port', 'nginx', 'http') }}"
__nginx_https: "{{ lookup('holdfast.platform.port', 'nginx', 'https') }}"
__nginx_ca_file: "{{ __nginx_pki }}/ca.crt"
__nginx_ready: "https://{{ __nginx_address }}:{{ __nginx_https }}/-/ready"
__nginx_config: >-
  {{ lookup('holdfast.platform.edge_sites', nginx_sites, headers=nginx_headers, directives=nginx_directives,
            trusted_proxies=nginx_trusted_proxies | holdfast.platform.listed, resolver=__nginx_resolver.stdout | default(''),
            sso=__nginx_logins if 'oauth2_proxy' in group_names else none) }}
# After single sign-on, nginx logs in to the monitoring services.
__nginx_logins: >-
  {%- set logins = {} -%}
  {%- for service in ['alertmanager', 'prometheus'] if lookup('holdfast.platform.hosts', service) -%}
  {%- set login = lookup('holdfast.platform.user', service ~ '/web', 'admin') ~ ':' ~ lookup('holdfast.platform.secret', service ~ '/web') -%}
  {%- set _ = logins.update({service: 'Basic ' ~ login | b64encode}) -%}
  {%- endfor -%}
  {{ logins }}
__nginx_ejection: >-
  max_fails={{ nginx_max_fails | holdfast.platform.typed('nginx_max_fails') }}
  fail_timeout={{ nginx_fail_timeout | holdfast.platform.typed('nginx_fail_timeout') }}s

# One certificate for all sites that have no custom certificate.
__nginx_certificates:
  nginx:
    owner: root
    usage: [server, client]
    names: "{{ __nginx_config.sites | rejectattr('own') | map(attribute='names') | flatten + nginx_names | holdfast.platform.listed }}"

# The configuration, plus a file for each custom certificate, key, backend CA and basic authentication login.
__nginx_files: >-
  {%- set served = __nginx_config -%}
  {%- set files = {'/etc/nginx/nginx.conf': {'mode': '0600' if served.secret else '0644'},
  '/etc/systemd/system/nginx.service.d/*': {'effect': 'none'},
  '/etc/default/prometheus-nginx-exporter': {'unit': __nginx_exporter, 'effect': 'restart', 'when': __nginx_exporter_enabled}} -%}
  {%- for site in served.sites -%}
  {%- if site.own -%}
  {%- set _ = files.update({'/etc/holdfast/nginx/' ~ site.name ~ '.crt': {'content': nginx_sites[site.name].certificate | trim ~ '\n'},
  '/etc/holdfast/nginx/' ~ site.name ~ '.key': {'content': nginx_sites[site.name].key | trim ~ '\n', 'mode': '0600'}}) -%}
  {%- endif -%}
  {%- for path in site.paths if path.ca is defined -%}
  {%- set _ = files.update({'/etc/holdfast/nginx/' ~ path.upstream ~ '.ca': {'content': path.ca | trim ~ '\n'}}) -%}
  {%- endfor -%}
  {%- for path in site.paths if path.login is defined -%}
  {%- set _ = files.update({'/etc/holdfast/nginx/' ~ path.login | replace('/', '-') ~ '.users': {'group': 'www-data', 'mode': '0640',
  'content': lookup('ansible.builtin.template', role_path ~ '/../_common/templates/users.j2', template_vars={'login': path.login})}}) -%}
  {%- endfor -%}
  {%- endfor -%}
  {{ files }}
