---
__keycloak_packages: [default-jre-headless, procps]
__keycloak_unit: keycloak.service
__keycloak_pki: /etc/holdfast/pki/keycloak
__keycloak_start_timeout: 600
__keycloak_site_version: "{{ lookup('holdfast.platform.artifact', 'keycloak') }}"

# This host, and the connection to the cluster.
__keycloak_self: "{{ keycloak_members | selectattr('name', 'equalto', inventory_hostname) | first }}"
__keycloak_names: "{{ keycloak_members | map(attribute='name') }}"
__keycloak_ports:
  https: "{{ lookup('holdfast.platform.port', 'keycloak', 'https') }}"
  management: "{{ lookup('holdfast.platform.port', 'keycloak', 'management') }}"
__keycloak_urls: "{{ dict(__keycloak_names | zip(keycloak_members | holdfast.platform.endpoints(__keycloak_ports.https))) }}"
__keycloak_management: "{{ dict(__keycloak_names | zip(keycloak_members | holdfast.platform.endpoints(__keycloak_ports.management))) }}"
__keycloak_access:
  members: "{{ {inventory_hostname: __keycloak_urls[inventory_hostname]} | combine(__keycloak_urls) }}"
  ca: "{{ __keycloak_pki }}/ca.crt"
  secrets: "{{ query('holdfast.platform.secret', 'keycloak/service', version='accepted') }}"
__keycloak_guard: "{{ lookup('holdfast.platform.guard', 'keycloak') | combine({'kind': 'keycloak', 'members': __keycloak_management}) }}"
__keycloak_hosts: "{{ ansible_play_hosts | map('extract', hostvars, '__keycloak_host') }}"
__keycloak_deployed: "{{ __keycloak_hosts | map(attribute='deployed') | select | unique }}"
__keycloak_oldest: >-
  {{ ((__keycloak_deployed or [__keycloak_site_version]) | map('split', '.') | map('map', 'int') | map('list') | min) | join('.') }}

# The driver would use only the first address of a name, so it gets all members. Each routes to the leader, whose certificate matches only its own
# address. Connections therefore depend on no other host than the leader. The driver's own check for a primary would only delay a failover.
__keycloak_postgresql: "{{ lookup('holdfast.platform.hosts', 'postgresql') }}"
__keycloak_postgresql_port: "{{ lookup('holdfast.platform.port', 'postgresql', 'leader') }}"
__keycloak_database_addresses: >-
  {{ __keycloak_postgresql | holdfast.platform.endpoints(__keycloak_postgresql_port) | map('replace', 'https://', '') | join(',') }}
# Without prepareThreshold, PgBouncer would keep statements that a migration has made invalid.
__keycloak_database_url: >-
  jdbc:postgresql://{{ __keycloak_database_addresses }}/keycloak?sslmode=verify-full&sslrootcert={{ __keycloak_pki
  }}/ca.crt&targetServerType=any&connectTimeout=3&tcpKeepAlive=true&prepareThreshold=0
__keycloak_logins:
  - secret: keycloak/database
    user: keycloak_app
    login:
      kind: postgresql
      name: "postgresql.{{ site_domain | default('internal') }}"
      hosts: "{{ __keycloak_postgresql | map(attribute='address') }}"
      port: "{{ __keycloak_postgresql_port }}"
      ca: /etc/holdfast/ca.crt
      database: keycloak
__keycloak_login: "{{ lookup('holdfast.platform.credentials', __keycloak_logins) | first }}"

# The server options: defaults, then the site's settings, then the reserved settings.
__keycloak_options: >-
  {{ __keycloak_default_settings | combine(__keycloak_build_settings,
                                           keycloak_settings | holdfast.platform.unreserved('keycloak_settings', __keycloak_reserved_settings),
                                           __keycloak_reserved_settings) }}
__keycloak_build_settings:
  db: postgres
  health-enabled: true
  metrics-enabled: true
  event-metrics-user-enabled: true
  feature-client-secret-rotation: enabled
__keycloak_default_settings:
  proxy-headers: "{{ 'xforwarded' if keycloak_proxies | holdfast.platform.listed else '' }}"
  proxy-trusted-addresses: "{{ keycloak_proxies | holdfast.platform.listed }}"
  truststore-paths: "{{ __keycloak_pki }}/ca.crt"
  log-level-org.postgresql.ssl.PGjdbcHostnameVerifier: "off"      # it logs every member that is not the leader
  shutdown-delay: 3s                # proxies close their connections during this time
  spi-connections-jpa--quarkus--async-commit: false      # a failover would lose the latest sessions and token revocations
__keycloak_reserved_settings:
  hostname: "{{ keycloak_url }}"
  http-host: "{{ __keycloak_self.address }}"
  http-relative-path: ""
  https-port: "{{ __keycloak_ports.https }}"
  http-management-port: "{{ __keycloak_ports.management }}"
  https-certificate-file: "{{ __keycloak_pki }}/keycloak.crt"
  https-certificate-key-file: "{{ __keycloak_pki }}/keycloak.key"
  health-enabled: true
  metrics-enabled: true
  server-async-bootstrap: false     # a member that is still starting must refuse connections, so that proxies try the next one
  cache: ispn
  cache-embedded-network-bind-address: "{{ __keycloak_self.address }}"
  spi-cache-embedded--default--node-name: "{{ inventory_hostname }}"
  spi-cache-embedded--default--site-name: "{{ __keycloak_self.zone }}"
  db: postgres
  db-url: "{{ __keycloak_database_url }}&socketTimeout=60"
  db-username: "{{ __keycloak_login.user }}"
  db-password: "{{ __keycloak_login.password }}"
__keycloak_java: {JAVA_OPTS_KC_HEAP: "-Xms64m -Xmx{{ keycloak_heap | holdfast.platform.typed('keycloak_heap') }}m",
                  JAVA_OPTS_APPEND: "{{ keycloak_java_options | holdfast.platform.listed | join(' ') }}"}
# Only Keycloak knows which options are part of a build, so each of the site's settings counts. Their values may be secret.
__keycloak_build:
  options: "{{ keycloak_settings | list }}"
  checksum: "{{ __keycloak_build_settings | combine(keycloak_settings) | holdfast.platform.keycloak_conf | hash('sha256') }}"
  providers: "{{ keycloak_providers | holdfast.platform.listed }}"
  java: "{{ __keycloak_java }}"
__keycloak_home: "{{ __keycloak_built.home | default(__keycloak_host.home) }}"

__keycloak_files:
  /etc/keycloak/keycloak.conf: {group: keycloak, mode: "0640", content: "{{ __keycloak_options | holdfast.platform.keycloak_conf }}"}
  # Takes effect at the next start; a change does not justify a restart.
  /etc/systemd/system/keycloak.service: {effect: none}

# The site's declarations.
__keycloak_realms: "{{ keycloak_realms | combine(lookup('holdfast.platform.sso', 'keycloak'), recursive=true, list_merge='append_rp') }}"
__keycloak_declared:
  keycloak_url: "{{ keycloak_url }}"
  keycloak_settings: "{{ keycloak_settings }}"
  keycloak_realms: "{{ __keycloak_realms }}"
__keycloak_exports: >-
  {{ query('holdfast.platform.documents', __keycloak_realms.values() | selectattr('file', 'defined') | map(attribute='file'), variable='keycloak_realms') }}
__keycloak_problems: >-
  {{ __keycloak_declared | holdfast.platform.keycloak_problems or __keycloak_declared | holdfast.platform.keycloak_problems(files=__keycloak_exports) }}
__keycloak_objects: >-
  {{ __keycloak_realms | holdfast.platform.keycloak_objects(
       files=__keycloak_exports, accounts=lookup('holdfast.platform.accounts', 'keycloak', __keycloak_realms | holdfast.platform.keycloak_secrets)) }}

# Backups of the database.
__keycloak_backups: "{{ lookup('holdfast.platform.backup_repositories', 'postgresql') | length > 0 }}"
__keycloak_database:
  database: keycloak
  port: "{{ lookup('holdfast.platform.port', 'postgresql', 'server') }}"
  queries:
    version: SELECT version FROM migration_model ORDER BY update_time DESC LIMIT 1
    realms: SELECT count(*) FROM realm
    realms_with_keys: SELECT count(DISTINCT realm_id) FROM component WHERE provider_type = 'org.keycloak.keys.KeyProvider'
    users: SELECT count(*) FROM user_entity WHERE service_account_client_link IS NULL
    clients: SELECT count(*) FROM client
__keycloak_database_answers: "{{ __keycloak_database_members.results | default([]) | selectattr('leader', 'defined') }}"
__keycloak_database_leader: "{{ __keycloak_database_answers | selectattr('leader') | map(attribute='item') | first | default('') }}"

__keycloak_rotating: "{{ lookup('holdfast.platform.rotating', 'keycloak', keycloak_rotation_phase) }}"
__keycloak_own_credentials: "{{ __keycloak_logins + [{'secret': 'keycloak/service', 'user': 'holdfast', 'database': 'master'}] }}"
__keycloak_waits: "{{ 'keycloak/signing_keys' in __keycloak_rotating and keycloak_rotation_phase in ['verified', 'drained'] }}"
