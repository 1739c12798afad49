---
__vault_packages: [logrotate, restic, openssh-client]
__vault_unit: vault.service
__vault_backup_timer: holdfast-backup-vault.timer
__vault_backups: "{{ vault_backup_repositories | length > 0 }}"
__vault_units: "{{ [__vault_unit] + ([__vault_backup_timer] if __vault_backups else []) }}"
__vault_pki: /etc/holdfast/pki/vault
__vault_backup: /etc/holdfast/backup/vault/settings.json
__vault_sources: "{{ role_path }}/../../plugins/module_utils"
__vault_interpreter: "#!/usr/bin/python3\n"

__vault_openbao: "{{ vault_product == 'openbao' }}"
__vault_pin: "{{ vault_version | default('', true) | string }}"
__vault_repository: {package: "{{ vault_product }}", source: "{{ vault_repository | default({}, true) }}", variable: vault_repository}
# OpenBao 2.4 introduced audit devices in the configuration, the static seal, and the rekey API that needs a token.
__vault_minimum:
  - service: Vault
    versions: "{{ {'openbao': '2.4'} if __vault_openbao else {'vault': '1.14'} }}"

# This host, and the connection to the cluster.
__vault_self: "{{ vault_members | selectattr('name', 'equalto', inventory_hostname) | first }}"
__vault_names: "{{ vault_members | map(attribute='name') }}"
__vault_ports:
  api: "{{ lookup('holdfast.platform.port', 'vault', 'api') }}"
  cluster: "{{ lookup('holdfast.platform.port', 'vault', 'cluster') }}"
  metrics: "{{ lookup('holdfast.platform.port', 'vault', 'metrics') }}"
__vault_urls: "{{ dict(__vault_names | zip(vault_members | holdfast.platform.endpoints(__vault_ports.api))) }}"
__vault_cluster_url: "{{ [__vault_self] | holdfast.platform.endpoints(__vault_ports.cluster) | first }}"
# Every set of key shares that the site has had, the newest first, each with the recovery login of its time.
__vault_key_sets: "{{ lookup('holdfast.platform.secret', 'vault/key_shares') | from_json }}"
__vault_access:
  members: "{{ __vault_urls }}"
  ca: "{{ __vault_pki }}/ca.crt"
  product: "{{ vault_product }}"
  admin_secrets: "{{ query('holdfast.platform.secret', 'vault/admin', version='accepted') }}"
  recovery_secrets: "{{ ([lookup('holdfast.platform.secret', 'vault/rekey')] + __vault_key_sets | map(attribute='login')) | unique }}"
  unseal_keys: "{{ __vault_key_sets | map(attribute='shares') }}"
__vault_guard: >-
  {{ lookup('holdfast.platform.guard', 'vault')
     | combine({'kind': 'vault', 'members': __vault_urls, 'unseal_keys': __vault_key_sets | map(attribute='shares'),
                'access': {'password': lookup('holdfast.platform.secret', 'vault/admin')}}, recursive=true) }}

__vault_files: "{{ __vault_own_files | combine(__vault_backup_declared | holdfast.platform.backup_files) }}"
__vault_private: {mode: "0640", group: vault, unit: "{{ __vault_unit }}", effect: restart}
__vault_own_files:
  /etc/vault.d/holdfast.json: "{{ __vault_private | combine({'content': __vault_configuration | to_nice_json}) }}"
  /etc/vault.d/static.key: >-
    {{ __vault_private | combine({'content': lookup('holdfast.platform.secret', 'vault/static_key'), 'when': vault_unseal == 'static'}) }}
  /etc/vault.d/transit-ca.crt: "{{ __vault_private | combine({'content': vault_transit.ca | default(''), 'when': vault_transit.ca is defined}) }}"
  /etc/logrotate.d/vault: {effect: none}
  # Takes effect at the next start; a change does not justify a restart.
  /etc/systemd/system/vault.service: {effect: none}
  /usr/local/lib/holdfast/vault/snapshot:
    {mode: "0755", effect: none, content: "{{ __vault_interpreter ~ lookup('ansible.builtin.file', __vault_sources ~ '/_vault/snapshot.py') }}\n"}
__vault_directory: {owner: vault, group: vault, mode: "0700"}
__vault_directories:
  /var/lib/vault: "{{ __vault_directory }}"
  /var/lib/vault/data: "{{ __vault_directory }}"
  /var/log/vault: "{{ __vault_directory }}"
  /var/log/vault/secondary: "{{ __vault_directory }}"

# The server configuration: defaults, then the site's settings, then the reserved settings.
# Clients reach any member, and a standby of OpenBao that served reads could miss their latest write.
__vault_configuration: >-
  {{ __vault_default_settings | combine({'audit': __vault_audit, 'disable_standby_reads': true} if __vault_openbao else {'disable_mlock': true})
     | combine(vault_settings | holdfast.platform.unreserved('vault_settings', __vault_reserved_settings | combine({'seal': '', 'audit': ''})), recursive=true)
     | combine(__vault_reserved_settings, {} if vault_unseal == 'run' else {'seal': {vault_unseal: __vault_seal}}) }}
__vault_default_settings:
  ui: true
  log_level: info
  telemetry: {disable_hostname: true, prometheus_retention_time: 1h}
__vault_tls: {tls_cert_file: "{{ __vault_pki }}/vault.crt", tls_key_file: "{{ __vault_pki }}/vault.key"}
__vault_listeners:
  - address: "{{ __vault_urls[inventory_hostname] | replace('https://', '') }}"
    cluster_address: "{{ __vault_cluster_url | replace('https://', '') }}"
  # Prometheus presents its client certificate instead of a token. Every listener opens a cluster port.
  - address: "{{ [__vault_self] | holdfast.platform.endpoints(__vault_ports.metrics) | first | replace('https://', '') }}"
    cluster_address: 127.0.0.1:0
    tls_require_and_verify_client_cert: true
    tls_client_ca_file: "{{ __vault_pki }}/ca.crt"
    telemetry: {unauthenticated_metrics_access: true}
__vault_reserved_settings:
  api_addr: "{{ __vault_urls[inventory_hostname] }}"
  cluster_addr: "{{ __vault_cluster_url }}"
  listener:
    - tcp: "{{ __vault_listeners[0] | combine(__vault_tls) }}"
    - tcp: "{{ __vault_listeners[1] | combine(__vault_tls) }}"
  storage:
    raft:
      path: /var/lib/vault/data
      node_id: "{{ inventory_hostname }}"
      performance_multiplier: "{{ vault_raft_multiplier | holdfast.platform.typed('vault_raft_multiplier') | string }}"
  # Role IDs are not secret, so five wrong guesses would let anyone lock out an application, or Holdfast.
  user_lockout: {approle: {disable_lockout: "true"}}
__vault_audit:
  - {type: file, path: primary, options: {file_path: /var/log/vault/audit.log}}
  - {type: file, path: secondary, options: {file_path: /var/log/vault/secondary/audit.log}}
__vault_seal: "{{ __vault_seal_static if vault_unseal == 'static' else __vault_seal_transit }}"
__vault_seal_static: {current_key_id: holdfast, current_key: "file:///etc/vault.d/static.key"}
__vault_seal_transit: >-
  {{ {'address': vault_transit.url, 'key_name': vault_transit.key, 'token': vault_transit.token, 'mount_path': vault_transit.mount | default('transit')}
     | combine({'tls_ca_cert': '/etc/vault.d/transit-ca.crt'} if vault_transit.ca is defined else {}) }}

# The site's declarations.
__vault_declared:
  vault_product: "{{ vault_product }}"
  vault_unseal: "{{ vault_unseal }}"
  vault_transit: "{{ vault_transit }}"
  vault_policies: "{{ __vault_sso_policies | combine(vault_policies) if __vault_sso else vault_policies }}"
  vault_mounts: "{{ vault_mounts }}"
  vault_auth: "{{ {'sso': __vault_sso_method} | combine(vault_auth, recursive=true) if __vault_sso else vault_auth }}"
  vault_approles: "{{ vault_approles }}"
  vault_databases: "{{ vault_databases }}"
__vault_problems: >-
  {{ __vault_declared | holdfast.platform.vault_problems(
       members=vault_members, backend=secrets_kv.url | default('') if secrets_backend | default('') == 'kv' else '') }}
__vault_objects: >-
  {{ __vault_declared | holdfast.platform.vault_objects(
       accounts=lookup('holdfast.platform.accounts', 'vault', vault_approles), postgresql=__vault_postgresql if vault_databases else {}) }}
__vault_issuers: "{{ vault_mounts | dict2items | selectattr('value.domains', 'defined') }}"

# Single sign-on. A viewer sees what exists, but no secret.
__vault_sso: "{{ lookup('holdfast.platform.sso', 'vault') }}"
__vault_sso_policies:
  sso-admin: {"*": [create, read, update, patch, delete, list, sudo]}
  sso-viewer: {sys/mounts: [read], sys/auth: [read], sys/policies/acl/*: [read, list], +/metadata/*: [list]}
__vault_sso_role:
  user_claim: sub
  claim_mappings: {preferred_username: username}
  allowed_redirect_uris: "{{ __vault_sso.callbacks }}"
  token_ttl: 1h
  token_max_ttl: 8h
__vault_sso_method:
  type: oidc
  config:
    oidc_discovery_url: "{{ __vault_sso.issuer }}"
    oidc_discovery_ca_pem: "{{ __vault_sso.ca }}"
    oidc_client_id: "{{ __vault_sso.client }}"
    oidc_client_secret: "{{ __vault_sso.secret }}"
    default_role: viewer
  roles:
    admin: "{{ __vault_sso_role | combine({'bound_claims': {'groups': 'admin'}, 'token_policies': ['sso-admin']}) }}"
    viewer: "{{ __vault_sso_role | combine({'bound_claims': {'groups': 'viewer'}, 'token_policies': ['sso-viewer']}) }}"

# The driver finds the leader among the members' poolers.
__vault_database_hosts: "{{ lookup('holdfast.platform.hosts', 'postgresql') }}"
__vault_postgresql:
  addresses: >-
    {{ __vault_database_hosts | holdfast.platform.endpoints(lookup('holdfast.platform.port', 'postgresql', 'pooled')) | map('replace', 'https://', '') }}
  ca: "{{ __vault_pki }}/ca.crt"
  user: "{{ lookup('holdfast.platform.credentials', [{'secret': 'vault/database', 'user': 'vault'}])[0].user }}"
  password: "{{ lookup('holdfast.platform.secret', 'vault/database') }}"

__vault_backup_declared:
  service: vault
  title: Vault
  after: "{{ __vault_unit }}"
  produce: [/usr/local/lib/holdfast/vault/snapshot]
  environment:
    VAULT_ADDR: "{{ __vault_urls[inventory_hostname] }}"
    VAULT_CACERT: "{{ __vault_pki }}/ca.crt"
    VAULT_ROLE_ID: holdfast-snapshot
    VAULT_SECRET_ID: "{{ lookup('holdfast.platform.secret', 'vault/snapshot') }}"
  repositories: "{{ vault_backup_repositories }}"
  passphrase: "{{ lookup('holdfast.platform.secret', 'vault/backup') if __vault_backups else '' }}"
  ssh_key: "{{ lookup('holdfast.platform.secret', 'vault/backup_ssh') if __vault_backups else '' }}"
  calendar: "{{ vault_backup_calendar }}"
  keep: "{{ vault_backup_keep | holdfast.platform.typed('vault_backup_keep') }}"

__vault_rotating: "{{ lookup('holdfast.platform.rotating', 'vault', vault_rotation_phase) }}"
__vault_own_credentials:
  - {secret: vault/admin, user: holdfast-admin}
  - {secret: vault/snapshot, user: holdfast-snapshot}
