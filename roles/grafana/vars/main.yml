---
__grafana_unit: grafana-server.service
__grafana_pki: /etc/holdfast/pki/grafana
__grafana_members: "{{ lookup('holdfast.platform.hosts', 'grafana') }}"
__grafana_self: "{{ __grafana_members | selectattr('name', 'equalto', inventory_hostname) | first }}"
__grafana_url: "{{ [__grafana_self] | holdfast.platform.endpoints(grafana_port) | first }}"
__grafana_access:
  url: "{{ __grafana_url }}"
  user: "{{ grafana_settings.security.admin_user | default('admin') }}"
  password: "{{ lookup('holdfast.platform.secret', 'grafana/admin') }}"
  ca: "{{ __grafana_pki }}/ca.crt"

__grafana_pin: "{{ grafana_version | default('', true) | string }}"
__grafana_repository: {package: grafana, source: "{{ grafana_repository | default({}, true) }}", variable: grafana_repository}
__grafana_start_timeout: 600      # the first start of a version migrates the database

# Whether Grafana on this host stores its state in the site's PostgreSQL.
__grafana_has_database: "{{ 'grafana_database' in group_names }}"
__grafana_database_since: "12.1"      # in some older versions, the storage of dashboards ignores `url`
__grafana_sqlite: >-
  {{ [grafana_settings.paths.data | default('/var/lib/grafana'), grafana_settings.database.path | default('grafana.db')] | path_join }}
__grafana_url_file: /etc/holdfast/grafana/database
__grafana_login: "{{ lookup('holdfast.platform.credentials', [{'secret': 'grafana_database/password', 'user': 'grafana_app', 'login': {}}]) | first }}"
__grafana_database_settings:
  database:
    type: postgres      # `url` implies it, but Grafana reads this key to decide whether other members share the database
    url: "$__file{{ '{' ~ __grafana_url_file }}}"
    ssl_mode: verify-full
    ca_cert_path: "{{ __grafana_pki }}/ca.crt"
    migration_locking: true      # held within one transaction, so it works through PgBouncer
    conn_max_lifetime: 900       # PgBouncer closes idle clients after 30 minutes
# The keys of grafana_settings that would conflict with those.
__grafana_own_connection: >-
  {{ grafana_settings.database | default({}, true)
  | select('in', ['type', 'url', 'connection_string', 'host', 'name', 'user', 'password', 'ssl_mode', 'ca_cert_path', 'migration_locking']) }}

# Single sign-on. Someone with neither role cannot log in.
__grafana_sso: "{{ lookup('holdfast.platform.sso', 'grafana') }}"
__grafana_sso_settings:
  auth.generic_oauth:
    enabled: true
    name: Keycloak
    client_id: "{{ __grafana_sso.client }}"
    client_secret: $__file{/etc/holdfast/grafana/sso}
    scopes: openid profile email
    auth_url: "{{ __grafana_sso.issuer }}/protocol/openid-connect/auth"
    token_url: "{{ __grafana_sso.issuer }}/protocol/openid-connect/token"
    api_url: "{{ __grafana_sso.issuer }}/protocol/openid-connect/userinfo"
    tls_client_ca: "{{ '/etc/holdfast/grafana/sso.crt' if __grafana_sso.ca else '' }}"
    use_pkce: true
    use_refresh_token: true
    login_attribute_path: preferred_username
    role_attribute_path: contains(groups[*], 'admin') && 'Admin' || contains(groups[*], 'viewer') && 'Viewer' || ''
    role_attribute_strict: true

__grafana_files: >-
  {{ __grafana_static_files | combine(grafana_dashboards | holdfast.platform.grafana_dashboards('/etc/holdfast/grafana/dashboards'), __grafana_imported) }}
__grafana_imported: >-
  {{ query('holdfast.platform.documents', grafana_dashboard_files | holdfast.platform.listed, variable='grafana_dashboard_files')
  | holdfast.platform.deprecated_alerts
  | holdfast.platform.grafana_dashboard_files('/etc/holdfast/grafana/imported', 'prometheus-' ~ grafana_prometheus[0].name | default('')) }}
__grafana_static_files:
  /etc/systemd/system/grafana-server.service.d/*: {effect: none}      # takes effect at the next start
  /etc/grafana/grafana.ini: {group: grafana, mode: "0640"}
  /etc/grafana/provisioning/datasources/holdfast.yml: {group: grafana, mode: "0640"}
  /etc/holdfast/grafana/password: {group: grafana, mode: "0640", effect: none, content: "{{ lookup('holdfast.platform.secret', 'grafana/admin') }}\n"}
  /etc/holdfast/grafana/key: {group: grafana, mode: "0640", content: "{{ lookup('holdfast.platform.secret', 'grafana/key') }}"}
  /etc/holdfast/grafana/database: {group: grafana, mode: "0640", when: "{{ __grafana_has_database }}"}
  /etc/holdfast/grafana/sso: {group: grafana, mode: "0640", content: "{{ __grafana_sso.secret | default('') }}", when: "{{ __grafana_sso | length > 0 }}"}
  /etc/holdfast/grafana/sso.crt: {content: "{{ __grafana_sso.ca | default('') }}", when: "{{ __grafana_sso.ca | default('') | length > 0 }}"}
  /etc/holdfast/grafana/queries.yml: {unit: null, effect: none}       # used only by promtool
__grafana_data_sources: >-
  {{ (lookup('ansible.builtin.template', 'etc/grafana/provisioning/datasources/holdfast.yml.j2') | from_yaml).datasources
  | default([], true) | map(attribute='uid') }}

__grafana_default_settings:
  paths: {data: /var/lib/grafana, logs: /var/log/grafana, plugins: /var/lib/grafana/plugins, provisioning: /etc/grafana/provisioning}
  server:
    protocol: https
    http_addr: "{{ __grafana_self.address }}"
    http_port: "{{ grafana_port }}"
    domain: "{{ __grafana_self.fqdn }}"
    cert_file: "{{ __grafana_pki }}/grafana.crt"
    cert_key: "{{ __grafana_pki }}/grafana.key"
  security:
    admin_user: admin
    admin_password: $__file{/etc/holdfast/grafana/password}
    secret_key: $__file{/etc/holdfast/grafana/key}
    cookie_secure: true
    disable_gravatar: true
  users: {allow_sign_up: false}
  dashboards: {default_home_dashboard_path: /etc/holdfast/grafana/dashboards/site.json}
  # Disable all requests to servers outside the site.
  analytics: {reporting_enabled: false, check_for_updates: false, check_for_plugin_updates: false}
  plugins: {preinstall_disabled: true}
  news: {news_feed_enabled: false}

__grafana_stopped: "{{ 'start ' ~ __grafana_unit in __grafana_pending.steps | default([]) }}"
__grafana_first_stopped: >-
  {{ ansible_play_hosts | map('extract', hostvars) | selectattr('__grafana_pending.steps', 'defined')
  | selectattr('__grafana_pending.steps', 'contains', 'start ' ~ __grafana_unit) | map(attribute='inventory_hostname') | first | default('') }}
__grafana_guard: "{{ lookup('holdfast.platform.guard', 'grafana', lock=false) }}"
