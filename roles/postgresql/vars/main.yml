---
# Package names, paths and units on the supported distributions.
# pgAudit is always installed: when a site enables it, Patroni restarts all members, including those that --limit excludes.
__postgresql_packages: >-
  {{ __postgresql_server_packages + ['patroni', 'python3-etcd', 'pgbouncer', 'haproxy'] + __postgresql_exporters.keys() | list
  + __postgresql_further_packages }}
# The site's packages, and pgvector if a database has its extension. A drill sets `__postgresql_declared` to a member's variables.
__postgresql_declared: {packages: "{{ postgresql_packages | holdfast.platform.listed }}", databases: "{{ postgresql_databases }}"}
__postgresql_extensions: >-
  {{ [__postgresql_declared.databases] | select('mapping') | map('dict2items') | flatten | map(attribute='value')
     | select('mapping') | map(attribute='extensions', default=[]) | select('iterable') | map('list') | flatten }}
__postgresql_further_packages: >-
  {{ (__postgresql_declared.packages + (['postgresql-' ~ postgresql_version ~ '-pgvector'] if 'vector' in __postgresql_extensions else [])) | unique }}
__postgresql_server_packages: >-
  {{ ['postgresql-' ~ postgresql_version, 'postgresql-' ~ postgresql_version ~ '-pgaudit', 'python3-psycopg2', 'pgbackrest'] }}
__postgresql_minimum:
  - service: PostgreSQL
    versions: "{{ {'postgresql-' ~ postgresql_version: postgresql_version | string, 'patroni': '4.0'} }}"
    repository: https://apt.postgresql.org/pub/repos/apt
__postgresql_bin: "/usr/lib/postgresql/{{ postgresql_version }}/bin"
__postgresql_data: "/var/lib/postgresql/{{ postgresql_version }}/holdfast"
__postgresql_data_version: {files: /var/lib/postgresql/*/holdfast/PG_VERSION, version: "{{ postgresql_version }}", key: postgresql_version}
__postgresql_units: >-
  {{ ['patroni.service', 'pgbouncer.service', 'haproxy.service']
  + postgresql_backup_stores | ternary(['holdfast-postgresql-backup.timer'], [])
  + __postgresql_uploader | ternary([__postgresql_uploader_unit], [])
  + __postgresql_paired | ternary([__postgresql_fence_unit], [])
  + __postgresql_exporters.values() | list }}
__postgresql_package_units: >-
  {{ dict(__postgresql_packages | product(['patroni.service']))
  | combine({'pgbouncer': 'pgbouncer.service', 'haproxy': 'haproxy.service', 'pgbackrest': 'holdfast-postgresql-backup.timer'}, __postgresql_exporters) }}

# The off-site bucket is the last repository. Beside backup stores, a separate service uploads its WAL, so that PostgreSQL never waits for it.
__postgresql_sftp_stores: "{{ postgresql_backup_stores | rejectattr('bucket', 'defined') }}"
__postgresql_offsite: "{{ postgresql_backup_stores | selectattr('bucket', 'defined') }}"
__postgresql_repositories: "{{ __postgresql_sftp_stores + __postgresql_offsite }}"
__postgresql_uploader: "{{ __postgresql_offsite | length > 0 and __postgresql_sftp_stores | length > 0 }}"
__postgresql_uploader_unit: holdfast-postgresql-offsite.service

# With a standby site, each member runs the fencing service, and trusts both sites' CAs for replication and Patroni's API.
__postgresql_peer: "{{ site_peer | default({}) }}"
__postgresql_paired: "{{ site_peer is defined }}"
__postgresql_fence_unit: holdfast-postgresql-fence.service
__postgresql_fence: >-
  /usr/bin/env PYTHONPATH={{ __postgresql_libdir }} python3 -B -m ansible_collections.holdfast.platform.plugins.module_utils._postgresql.fence
__postgresql_replication_ca: "{{ '/etc/patroni/sites-ca.crt' if __postgresql_paired else __postgresql_pki ~ '/ca.crt' }}"
__postgresql_pair_access:
  guard: "{{ __postgresql_guard }}"
  peer_password: "{{ lookup('holdfast.platform.peer', 'secret', 'postgresql/patroni') }}"
__postgresql_is_standby: "{{ __postgresql_pair.standby | default(false) }}"
# What a cluster drops when its standby is removed from the site file.
__postgresql_unpaired: {holdfast: null, slots: {standby_site: null}}

# The exporters use peer authentication on the socket. Only HAProxy can reach them, and it requires a client certificate from Prometheus.
__postgresql_exported: "{{ lookup('holdfast.platform.sources', 'postgresql', 'haproxy') | length > 0 }}"
# The packages of the exporters that run, with their units.
__postgresql_exporters: >-
  {{ {'prometheus-postgres-exporter': 'prometheus-postgres-exporter.service', 'prometheus-pgbouncer-exporter': 'prometheus-pgbouncer-exporter.service'}
     if __postgresql_exported else {} }}

# Patroni manages the only cluster on the host, so the package must not create its default cluster.
__postgresql_before_packages:
  /etc/postgresql-common/createcluster.d/holdfast.conf: "create_main_cluster = false\n"

# Whether this run bootstraps the cluster, because no member had data.
__postgresql_new: >-
  {{ ansible_play_hosts | map('extract', hostvars, ['__postgresql_installed', 'data']) | select | length == 0 }}

# Passwords of the roles that Patroni uses.
__postgresql_passwords: >-
  {{ {'postgres': postgresql_superuser_password, 'rewind': postgresql_rewind_password,
      postgresql_replication_user: postgresql_replication_password} }}

# The DNS name that clients connect to. It is valid for every member.
__postgresql_name: "postgresql.{{ site_domain | default('internal') }}"

__postgresql_pki: /etc/holdfast/pki/postgresql
__postgresql_self: "{{ postgresql_members | selectattr('name', 'equalto', inventory_hostname) | first }}"
__postgresql_patroni_urls: "{{ postgresql_members | holdfast.platform.endpoints(postgresql_patroni_port) }}"

# The guard queries Patroni to decide when a member may stop. The cluster lock is in etcd, next to Patroni's keys.
__postgresql_certificate:
  ca: "{{ __postgresql_pki }}/ca.crt"
  certificate: "{{ __postgresql_pki }}/postgresql.crt"
  key: "{{ __postgresql_pki }}/postgresql.key"
__postgresql_guard:
  kind: postgresql
  name: "{{ inventory_hostname }}"
  controller: "{{ lookup('holdfast.platform.controller') }}"
  members: "{{ dict(postgresql_members | map(attribute='name') | zip(__postgresql_patroni_urls)) }}"
  access: "{{ __postgresql_certificate | combine({'user': 'patroni', 'password': postgresql_patroni_password}) }}"
  lock: >-
    {{ __postgresql_certificate | combine({'endpoints': postgresql_etcd_endpoints | holdfast.platform.listed, 'user': postgresql_etcd_user,
    'password': postgresql_etcd_password, 'prefix': postgresql_etcd_prefix ~ 'guard/' ~ postgresql_cluster_name ~ '/'}) }}

# A cluster has the short lease if its units start the launcher. The launcher is never removed: a Patroni that it started reads it again at each start
# of PostgreSQL.
__postgresql_launcher: /usr/local/lib/holdfast/patroni
__postgresql_short_lease: "{{ postgresql_ttl < 20 }}"
__postgresql_keeps_short_lease: >-
  {{ postgresql_loop_wait + 2 * postgresql_retry_timeout <= 12
     and (ansible_play_hosts_all | map('extract', hostvars) | map(attribute='__postgresql_installed.found', default=[]) | select | length > 0
          or __postgresql_live_config.results | default([]) | map(attribute='json.ttl', default=20) | map('int') | select('lt', 20) | length > 0) }}

# On a reload, Patroni overlooks new trusted roots, and a new certificate if its configuration changed too. It does notice a new file name.
__postgresql_roots: >-
  {{ [lookup('holdfast.platform.trusted_roots'), lookup('holdfast.platform.peer', 'roots') if __postgresql_paired else '']
  | map('trim') | select | join(__postgresql_newline) }}
__postgresql_newline: "\n"
__postgresql_restapi_ca: >-
  /etc/patroni/ca-{{ ((__postgresql_roots ~ __postgresql_issued.certificates.postgresql.serial | default('')) | hash('sha256'))[:12] }}.crt

# Patroni's complete dynamic configuration, written at bootstrap and reconciled on every run.
__postgresql_dynamic:
  ttl: "{{ postgresql_ttl }}"
  loop_wait: "{{ postgresql_loop_wait }}"
  retry_timeout: "{{ postgresql_retry_timeout }}"
  maximum_lag_on_failover: "{{ postgresql_maximum_lag_on_failover }}"
  synchronous_mode: "{{ {false: 'off', true: 'on'}[postgresql_synchronous_mode] | default(postgresql_synchronous_mode) }}"  # YAML reads off as false
  synchronous_mode_strict: "{{ postgresql_synchronous_mode_strict | bool }}"
  synchronous_node_count: "{{ postgresql_synchronous_node_count }}"
  failsafe_mode: true
  check_timeline: true
  postgresql:
    use_pg_rewind: true
    use_slots: true
    parameters: >-
      {{ __postgresql_parameters | combine(postgresql_parameters | holdfast.platform.unreserved('postgresql_parameters', __postgresql_reserved),
                                           __postgresql_audit) }}
    # A member that needs WAL that the leader has already removed fetches it from the backup stores.
    recovery_conf: >-
      {{ postgresql_backup_stores | ternary({'restore_command': __postgresql_fetch}, {}) }}

# PostgreSQL retries twice a second while it cannot stream. That can last for days on a standby or a fenced site, whose stores have no newer WAL.
__postgresql_fetch: >-
  {{ ('grep -qxs 0.000 /run/holdfast-postgresql-fence/lease && exit 1; ' if __postgresql_paired else '')
  ~ '/usr/local/lib/holdfast/pgbackrest_postgresql.py fetch %f "%p"' }}

__postgresql_parameters:
  max_connections: "{{ postgresql_max_connections }}"
  shared_buffers: "{{ postgresql_shared_buffers }}"
  log_min_duration_statement: "{{ postgresql_log_min_duration_statement }}"
  password_encryption: scram-sha-256
  wal_level: replica
  wal_log_hints: "on"
  wal_keep_size: 256MB
  max_wal_senders: 10
  max_replication_slots: 10
  max_slot_wal_keep_size: 4GB
  hot_standby_feedback: "on"
  # Promotion of a standby is delayed until this interval has elapsed. The default is 5 s.
  wal_retrieve_retry_interval: 500ms
  log_checkpoints: "on"
  log_lock_waits: "on"
  log_connections: "off"
  log_autovacuum_min_duration: 10s
  log_temp_files: 10MB
  log_line_prefix: "%m [%p] %q%u@%d %a %h "
  idle_in_transaction_session_timeout: 10min
  # Always on, because changing archive_mode requires a restart.
  # pgBackRest requires its name to appear in archive_command.
  archive_mode: "on"
  archive_command: "{{ postgresql_backup_stores | ternary('/usr/local/lib/holdfast/pgbackrest_postgresql.py archive %p', '/bin/true') }}"
  # With the upload, the off-site RPO stays under a minute.
  archive_timeout: "{{ 30 if __postgresql_offsite else 60 }}"
  tcp_keepalives_idle: 60
  tcp_keepalives_interval: 10
  tcp_keepalives_count: 6

# pgAudit, added to any libraries in the site's own parameters.
__postgresql_audit: >-
  {{ {'shared_preload_libraries': (postgresql_parameters.shared_preload_libraries | default([]) | holdfast.platform.listed + ['pgaudit']) | unique | join(','),
      'pgaudit.log': postgresql_parameters['pgaudit.log'] | default(postgresql_audit | holdfast.platform.listed | join(','))}
     if postgresql_audit | holdfast.platform.listed else {} }}

# Parameters in each member's local configuration file, which take precedence over all others.
__postgresql_member_parameters:
  unix_socket_directories: /var/run/postgresql
  ssl: "on"
  ssl_cert_file: "{{ __postgresql_pki }}/postgresql.crt"
  ssl_key_file: "{{ __postgresql_pki }}/postgresql.key"
  ssl_ca_file: "{{ __postgresql_pki }}/ca.crt"

# Parameters that a site cannot override: those above and, with backup stores, the WAL archiving and restore settings.
__postgresql_reserved: >-
  {{ __postgresql_member_parameters
  | combine({'archive_mode': 'on', 'archive_command': __postgresql_parameters.archive_command, 'archive_library': '', 'restore_command': ''}
            if postgresql_backup_stores else {}) }}

__postgresql_hba_base:
  - {type: local, user: [postgres, prometheus], method: peer}
  - {type: local}
  - {database: replication, user: [replicator, replicator_b], sources: "{{ lookup('holdfast.platform.sources', 'postgresql', 'server') }}"}
  - {sources: "{{ lookup('holdfast.platform.sources', 'postgresql', 'server') }}"}

# Holdfast's internal roles, in addition to the site's. Patroni creates the last two, with their privileges, at bootstrap.
__postgresql_roles:
  pgbouncer: {secret: postgresql/pgbouncer, own: true}
  replicator: {secret: postgresql/replication, own: true, replication: true}
  rewind: {secret: postgresql/rewind}
__postgresql_exporter_role: {prometheus: {login: true, member_of: [pg_monitor]}}

# The members' credentials and where they are used. Every member tests them during a rotation.
__postgresql_logins:
  - {secret: postgresql/superuser, user: postgres, login: "{{ __postgresql_server_login }}"}
  - {secret: postgresql/replication, user: replicator, own: true, login: "{{ __postgresql_server_login | combine({'database': 'replication'}) }}"}
  - {secret: postgresql/rewind, user: rewind, login: "{{ __postgresql_server_login }}"}
  - {secret: postgresql/pgbouncer, user: pgbouncer, own: true, login: "{{ __postgresql_server_login }}"}
  - {secret: postgresql/patroni, user: patroni, login: "{{ __postgresql_certificate | combine({'kind': 'patroni', 'hosts': __postgresql_patroni_urls}) }}"}
  - secret: postgresql/etcd
    user: postgresql
    own: true
    login: "{{ __postgresql_certificate | combine({'kind': 'etcd', 'hosts': postgresql_etcd_endpoints | holdfast.platform.listed}) }}"
__postgresql_server_login:
  kind: postgresql
  name: "{{ __postgresql_name }}"
  hosts: "{{ postgresql_members | map(attribute='address') }}"
  port: "{{ postgresql_server_port }}"
  ca: "{{ __postgresql_pki }}/ca.crt"
  database: postgres

# The secrets whose rotation is in the current phase, and the subset that the members use internally.
__postgresql_rotating: "{{ lookup('holdfast.platform.rotating', 'postgresql', postgresql_rotation_phase) }}"
__postgresql_rotating_internal: "{{ __postgresql_rotating | intersect(__postgresql_logins | map(attribute='secret')) }}"
__postgresql_rotating_roles: >-
  {{ __postgresql_rotating | difference(['postgresql/patroni', 'postgresql/etcd', 'postgresql/backup', 'postgresql/backup_ssh']) }}
__postgresql_rotating_backup: "{{ __postgresql_rotating | intersect(['postgresql/backup']) }}"

# Whether this phase changes files: certificates and trusted roots (for a CA rotation or certificate renewal), or backup store keys.
__postgresql_rotation_changes_files: >-
  {{ (postgresql_rotation_phase in ['added', 'switched', 'retired']
       and (lookup('holdfast.platform.rotating', 'pki', postgresql_rotation_phase)
            + lookup('holdfast.platform.backup_rotation', postgresql_rotation_phase, 'postgresql').secrets) | length > 0)
  or (postgresql_rotation_phase == 'added' and postgresql_rotation_due | bool) }}

# The site's roles, and those that applications ask for.
__postgresql_site_roles: "{{ lookup('holdfast.platform.provided', 'postgresql_roles', postgresql_roles) }}"

# All roles with their current passwords. An application with an alternating secret has two.
__postgresql_accounts: >-
  {{ lookup('holdfast.platform.accounts', 'postgresql',
            __postgresql_site_roles | combine(__postgresql_roles, __postgresql_exporter_role if __postgresql_exported else {})) }}

# Backup files: secrets readable only by postgres, and a separate configuration for each backup store.
__postgresql_backup_files: >-
  {{ __postgresql_backup_access | combine(__postgresql_backup_schedule,
     dict(postgresql_backup_stores | map(attribute='name') | map('regex_replace', '^', '/etc/pgbackrest/stores/') | map('regex_replace', '$', '.conf')
          | product([__postgresql_backup_access['/etc/pgbackrest/pgbackrest.conf']]))) }}
__postgresql_backup_access:
  /etc/pgbackrest/id_ed25519: &backup_file {owner: postgres, group: postgres, mode: "0600", when: "{{ postgresql_backup_stores | length > 0 }}"}
  /etc/pgbackrest/known_hosts: *backup_file
  /etc/pgbackrest/pgbackrest.conf: {<<: *backup_file, template: _pgbackrest.conf.j2}
  /etc/pgbackrest/offsite-ca.crt: {owner: postgres, group: postgres, when: "{{ __postgresql_offsite | selectattr('ca') | length > 0 }}"}
__postgresql_backup_schedule:
  /etc/pgbackrest/archive.conf: {owner: postgres, group: postgres, mode: "0600", template: _pgbackrest.conf.j2, when: "{{ __postgresql_uploader }}"}
  /etc/systemd/system/holdfast-postgresql-offsite.service: &uploader
    {unit: "{{ __postgresql_uploader_unit }}", effect: restart, when: "{{ __postgresql_uploader }}"}
  /usr/local/lib/holdfast/pgbackrest_offsite.py: *uploader
  /etc/holdfast/postgresql/backup.json: {owner: postgres, group: postgres, mode: "0644", when: "{{ postgresql_backup_stores | length > 0 }}"}
  /etc/systemd/system/holdfast-postgresql-backup@.service: &backup_unit
    {owner: root, group: root, mode: "0644", unit: holdfast-postgresql-backup.timer, effect: restart, when: "{{ postgresql_backup_stores | length > 0 }}"}
  /etc/systemd/system/holdfast-postgresql-backup.timer: *backup_unit

# The backup script and the fencing service import the collection's own module_utils.
__postgresql_libdir: /usr/local/lib/holdfast/postgresql
__postgresql_modules: >-
  {{ ((['_backup/bucket', '_backup/restic', '_cluster/rest', '_cluster/s3'] if __postgresql_offsite or __postgresql_paired else [])
  + (['_host/run', '_postgresql/repo_files'] if __postgresql_offsite else [])
  + (['_host/durable', '_postgresql/fence', '_postgresql/sites'] if __postgresql_paired else []))
  | map('regex_replace', '^', __postgresql_libdir ~ '/ansible_collections/holdfast/platform/plugins/module_utils/')
  | map('regex_replace', '$', '.py') }}
__postgresql_module_files: >-
  {{ dict(__postgresql_modules | product([{'template': '_module.j2'}
  | combine({'unit': __postgresql_fence_unit, 'effect': 'reload'} if __postgresql_paired else {})])) }}

# Cluster configuration files.
__postgresql_files:
  /etc/patroni/config.yml: {owner: postgres, group: postgres, mode: "0600", unit: patroni.service, effect: reload}
  /etc/pgbouncer/*: {owner: postgres, group: postgres, mode: "0600", unit: pgbouncer.service, effect: reload}
  /etc/haproxy/haproxy.cfg: {unit: haproxy.service, effect: reload, comments: "#"}
  # These take effect at the next start and do not justify a restart: restarting Patroni also restarts PostgreSQL.
  /etc/systemd/system/*.service.d/*: {unit: null, effect: none}
  /usr/local/lib/holdfast/*: {mode: "0755", unit: null, effect: none}
  # The exception: a Patroni that started without the launcher ignores a short lease.
  /etc/systemd/system/patroni.service.d/10-holdfast.conf:
    unit: patroni.service
    effect: "{{ 'restart' if __postgresql_short_lease and not __postgresql_installed.found | default([]) else 'none' }}"
  /etc/patroni/sites-ca.crt: {unit: null, effect: none, when: "{{ __postgresql_paired }}"}
  # A reload, because the guard would refuse a restart on a fenced site, which has no leader.
  /etc/holdfast/postgresql/standby.json:
    {owner: postgres, group: postgres, mode: "0600", unit: "{{ __postgresql_fence_unit }}", effect: reload, when: "{{ __postgresql_paired }}"}
  /etc/systemd/system/holdfast-postgresql-fence.service: {unit: "{{ __postgresql_fence_unit }}", effect: reload, when: "{{ __postgresql_paired }}"}
  # Exporter configuration.
  /etc/default/prometheus-postgres-exporter: {unit: prometheus-postgres-exporter.service, effect: restart, when: "{{ __postgresql_exported }}"}
  /etc/default/prometheus-pgbouncer-exporter: {unit: prometheus-pgbouncer-exporter.service, effect: restart, when: "{{ __postgresql_exported }}"}
  /etc/systemd/system/prometheus-postgres-exporter.service.d/10-holdfast.conf:
    {unit: prometheus-postgres-exporter.service, effect: restart, when: "{{ __postgresql_exported }}"}
  /etc/systemd/system/prometheus-pgbouncer-exporter.service.d/10-holdfast.conf:
    {unit: prometheus-pgbouncer-exporter.service, effect: restart, when: "{{ __postgresql_exported }}"}

# A drill needs only PostgreSQL, pgBackRest, access to the backup stores, and its own data directory.
__postgresql_drill_data: "/var/lib/postgresql/{{ postgresql_version }}/drill"
__postgresql_drill_disabled_files: >-
  {{ dict((__postgresql_files | combine(__postgresql_backup_access, __postgresql_backup_schedule)).keys() | product([{'when': false}])) }}

# The drill host is not in the group whose variables define the cluster's contents, so use the variables of any member.
__postgresql_drill_member_vars: "{{ hostvars[postgresql_members | map(attribute='name') | select('in', hostvars) | first] }}"

# The cluster's current roles, and those that must be able to log in with a password.
__postgresql_drill_accounts: >-
  {{ lookup('holdfast.platform.accounts', 'postgresql',
            lookup('holdfast.platform.provided', 'postgresql_roles', __postgresql_drill_member_vars.postgresql_roles | default({}))
            | combine(__postgresql_roles)) }}
__postgresql_drill_secret: >-
  {{ __postgresql_drill_accounts | dict2items | selectattr('value.password', 'defined')
  | rejectattr('value.password', 'match', 'SCRAM-SHA-256[$]') }}
__postgresql_drill_users: >-
  {{ (__postgresql_drill_secret | rejectattr('value.login', 'defined'))
  + (__postgresql_drill_secret | selectattr('value.login', 'defined') | selectattr('value.login')) }}
