---
__kong_unit: kong.service
__kong_pki: /etc/holdfast/pki/kong
__kong_directory: /etc/kong/declared
__kong_declared: "{{ __kong_directory }}/kong.json"
__kong_address: "{{ (lookup('holdfast.platform.hosts', 'kong') | selectattr('name', 'equalto', inventory_hostname) | first).address }}"
# A virtual IP moves between hosts, so only the wildcard address covers it.
__kong_has_vip: "{{ 'keepalived' in group_names }}"
__kong_listen: "{{ '0.0.0.0' if __kong_has_vip else __kong_address }}"
__kong_ready: "https://{{ __kong_address }}:{{ lookup('holdfast.platform.port', 'kong', 'status') }}/status/ready"

__kong_package_names: "{{ ['kong', 'logrotate'] + (['haproxy'] if __kong_is_data_plane else []) }}"
__kong_oldest: "3.9"      # the unit needs `kong drain` (since 3.9) and the `sockets` directory (since 3.8)
__kong_pin: "{{ kong_version | default('', true) | string }}"
__kong_series: "{{ (__kong_pin or __kong_oldest).split('.')[:2] | join('.') }}"

# Source: `release-packages` in Kong's .github/matrix-full.yml. The package depends on libpcre3, which Debian 13 lacks.
__kong_vendor_builds: {debian-12: bookworm, ubuntu-24.04: noble}
__kong_distribution: "{{ site_distribution | default('debian-13') }}"
__kong_vendor_url: "https://packages.konghq.com/public/gateway-{{ __kong_series | replace('.', '') }}"
__kong_fingerprint: "{{ kong_repository_fingerprint | default('', true) | replace(' ', '') | upper }}"
__kong_vendor_repository:
  uris: "{{ __kong_vendor_url }}/deb/{{ __kong_distribution.split('-') | first }}"
  suites: "{{ __kong_vendor_builds[__kong_distribution] | default('') }}"
  components: main
  key: "{{ __kong_vendor_url }}/gpg.{{ __kong_fingerprint[-16:] }}.key"
  fingerprint: "{{ __kong_fingerprint }}"
# Why the default of kong_repository cannot be used. Empty if it can, or if the site has replaced it.
__kong_vendor_problem: >-
  {{ '' if kong_repository != __kong_vendor_repository
  else 'on ' ~ __kong_distribution ~ ' (the vendor packages it only for ' ~ __kong_vendor_builds | join(' and ') ~ ')'
  if __kong_distribution not in __kong_vendor_builds
  else '' if __kong_fingerprint else "without the vendor's repository (set kong_repository_fingerprint to enable it)" }}
__kong_repository:
  package: "{{ 'kong=' ~ __kong_series ~ '.*' if __kong_pin else 'kong' }}"
  source: "{{ {} if __kong_vendor_problem else kong_repository | default({}, true) }}"
  variable: kong_repository
__kong_required:
  - service: "{{ ['Kong', __kong_pin, __kong_vendor_problem] | select | join(' ') }}"
    versions: {kong: "{{ __kong_oldest }}"}
    repository: your own repository
# `assess` reads this before the role runs, and cannot see the packages of a repository that the role has yet to add.
__kong_minimum: "{{ [] if __kong_repository.source and __kong_host is undefined else __kong_required }}"

# Whether Kong on this host stores its configuration in the site's PostgreSQL.
__kong_has_database: "{{ 'kong_database' in group_names }}"

# Kong's `role` setting, and the control planes that configure a data plane.
__kong_role: "{{ 'traditional' if not kong_hybrid | bool else 'control_plane' if __kong_has_database else 'data_plane' }}"
__kong_is_data_plane: "{{ __kong_role == 'data_plane' }}"
__kong_control_planes: "{{ lookup('holdfast.platform.hosts', 'kong') | select('in', lookup('holdfast.platform.hosts', 'kong_database')) }}"
__kong_proxy_unit: holdfast-kong-control.service # proxies to any reachable control plane
# The member that writes changes to the database for all members.
__kong_writer: "{{ ansible_play_hosts | select('in', groups['kong_database']) | first }}"
__kong_is_writer: "{{ __kong_has_database and inventory_hostname == __kong_writer }}"

# The configuration in Kong's declarative format: `text`, `shown` (without credentials) and `names`.
__kong_entities: >-
  {{ lookup('holdfast.platform.kong_entities', {'kong_services': kong_services, 'kong_consumers': kong_consumers,
     'kong_certificates': kong_certificates, 'kong_plugins': __kong_metrics | combine(kong_plugins, recursive=true),
     'roots': lookup('holdfast.platform.trusted_roots')},
     deck=query('holdfast.platform.documents', kong_deck_files | holdfast.platform.listed, variable='kong_deck_files'), deck_env=kong_deck_env,
     sso='oauth2_proxy' in group_names or __kong_role == 'control_plane') }}

# The plugin that exports request and upstream metrics.
__kong_metrics: {prometheus: {status_code_metrics: true, latency_metrics: true, upstream_health_metrics: true}}

# One certificate for all names that clients use.
__kong_certificates:
  kong: {owner: kong, usage: [server, client], names: "{{ ['kong'] + __kong_entities.names + kong_names | holdfast.platform.listed }}"}

__kong_files: >-
  {%- set entities = __kong_entities -%}
  {{ {'/etc/kong/kong.conf': {'mode': '0600', 'effect': 'reload'},
      '/etc/kong/wildcard': {'effect': 'restart', 'when': __kong_has_vip},
      '/usr/local/share/lua/5.1/kong/plugins/holdfast-sso/*': {'effect': 'reload'},
      '/etc/kong/serves.conf': {'effect': 'reload', 'when': __kong_has_database},
      '/etc/kong/control.cfg': {'unit': __kong_proxy_unit, 'effect': 'reload', 'when': __kong_is_data_plane},
      '/etc/systemd/system/holdfast-kong-control.service': {'unit': __kong_proxy_unit, 'effect': 'restart', 'when': __kong_is_data_plane},
      '/etc/systemd/system/kong.service.d/*': {'effect': 'none'},
      __kong_declared: {'mode': '0600', 'content': entities.text},
      '/etc/kong/declared.shown.json': {'content': entities.shown}} }}

__kong_admin_port: "{{ lookup('holdfast.platform.port', 'kong', 'admin') }}"
# The kong_config options for this member.
__kong_admin:
  database: "{{ __kong_has_database }}"
  role: "{{ __kong_role }}"
  path: "{{ __kong_declared }}"
  url: "{{ __kong_ready | dirname | dirname if __kong_is_data_plane else 'https://127.0.0.1:' ~ __kong_admin_port }}"
  ca: "{{ __kong_pki }}/ca.crt"
  certificate: "{{ __kong_pki }}/kong.crt"
  key: "{{ __kong_pki }}/kong.key"

# kong.conf: the overridable settings, followed by the reserved ones.
__kong_configuration: >-
  {{ __kong_overridable | combine(kong_settings | holdfast.platform.unreserved('kong_settings', __kong_reserved), __kong_reserved, __kong_loaded) }}
# Every member loads the role's plugin, because Kong refuses to start if its database uses a plugin that it lacks.
__kong_loaded:
  plugins: "{{ kong_settings.plugins | default('bundled') | holdfast.platform.listed + ['holdfast-sso'] }}"
__kong_reserved: >-
  {{ __kong_fixed | combine(__kong_with_database if __kong_has_database else __kong_without_database,
                            {'traditional': {}, 'control_plane': __kong_control_plane, 'data_plane': __kong_data_plane}[__kong_role]) }}
__kong_overridable:
  headers: "off"
  log_level: warn
  # Omits the query string, which may contain an API key.
  nginx_http_log_format: >-
    holdfast escape=json '{"time":"$time_iso8601","request_id":"$kong_request_id","client":"$remote_addr","host":"$host","method":"$request_method",
    "path":"$uri","status":$status,"bytes":$body_bytes_sent,"seconds":$request_time,"upstream":"$upstream_addr",
    "upstream_status":"$upstream_status","upstream_seconds":"$upstream_response_time"}'
  proxy_access_log: logs/access.log holdfast
  trusted_ips: "{{ kong_trusted_ips | holdfast.platform.listed }}"
  # Not after a 502 or 503: Kong would count the response as a failed connection.
  nginx_proxy_proxy_next_upstream: error timeout
__kong_fixed:
  anonymous_reports: "off"
  proxy_listen: "{{ __kong_listen }}:{{ lookup('holdfast.platform.port', 'kong', 'https') }} ssl http2 reuseport backlog=16384"
  status_listen: "{{ __kong_listen }}:{{ lookup('holdfast.platform.port', 'kong', 'status') }} ssl"
  # The Admin API exposes all credentials, so it requires a certificate from the site CA. Only services have those keys.
  admin_listen: >-
    127.0.0.1:{{ __kong_admin_port }} ssl{{ ', ' ~ __kong_address ~ ':' ~ __kong_admin_port ~ ' ssl' if kong_admin_remote | bool else '' }}
  nginx_admin_ssl_verify_client: "on"
  nginx_admin_ssl_verify_depth: "3"
  nginx_admin_ssl_client_certificate: "{{ __kong_pki }}/ca.crt"
  admin_gui_listen: "off"
  ssl_cert: "{{ __kong_pki }}/kong.crt"
  ssl_cert_key: "{{ __kong_pki }}/kong.key"
  status_ssl_cert: "{{ __kong_pki }}/kong.crt"
  status_ssl_cert_key: "{{ __kong_pki }}/kong.key"
  admin_ssl_cert: "{{ __kong_pki }}/kong.crt"
  admin_ssl_cert_key: "{{ __kong_pki }}/kong.key"
  client_ssl: "on"
  client_ssl_cert: "{{ __kong_pki }}/kong.crt"
  client_ssl_cert_key: "{{ __kong_pki }}/kong.key"
  lua_ssl_trusted_certificate: "system,{{ __kong_pki }}/ca.crt"
  lua_ssl_verify_depth: "3"
__kong_without_database: "{{ {'database': 'off'} | combine({} if __kong_is_data_plane else {'declarative_config': __kong_declared}) }}"
__kong_with_database:
  database: postgres
  pg_host: 127.0.0.1
  pg_port: "{{ lookup('holdfast.platform.port', 'kong_database', 'database') }}"
  pg_database: kong
  pg_user: "{{ __kong_login.user }}"
  pg_password: "{{ __kong_login.password }}"
  # A change reaches all members within three seconds. The kong_config module relies on this.
  db_update_frequency: "1"
  worker_state_update_frequency: "1"
  # Cache the consumers and credentials at startup, so that requests never wait for an unavailable database.
  db_cache_warmup_entities: services,consumers,acls,keyauth_credentials,basicauth_credentials,hmacauth_credentials,jwt_secrets
  nginx_status_include: /etc/kong/serves.conf
__kong_cluster:
  cluster_mtls: pki
  cluster_cert: "{{ __kong_pki }}/kong.crt"
  cluster_cert_key: "{{ __kong_pki }}/kong.key"
  cluster_ca_cert: "{{ __kong_pki }}/ca.crt"
__kong_control_plane: >-
  {{ __kong_cluster | combine({'role': 'control_plane', 'proxy_listen': 'off',
     'cluster_listen': __kong_address ~ ':' ~ lookup('holdfast.platform.port', 'kong', 'cluster')}) }}
# A data plane caches its configuration on disk, so it can start without a control plane.
__kong_data_plane: >-
  {{ __kong_cluster | combine({'role': 'data_plane', 'admin_listen': 'off',
     'cluster_control_plane': '127.0.0.1:' ~ lookup('holdfast.platform.port', 'kong', 'control'),
     'cluster_server_name': 'kong.' ~ site_domain | default('internal')}) }}
__kong_login: "{{ lookup('holdfast.platform.credentials', [{'secret': 'kong_database/password', 'user': 'kong_app', 'login': {}}]) | first }}"
