---
# Package and unit names on the supported distributions.
__redis_shards: "{{ redis_topology == 'cluster' }}"
__redis_packages: >-
  {{ [redis_flavor ~ '-server', 'restic', 'openssh-client'] + ([] if __redis_shards else [redis_flavor ~ '-sentinel'])
  + (['prometheus-redis-exporter'] if __redis_exporter_enabled else []) }}
__redis_valkey: "{{ redis_flavor == 'valkey' }}"
__redis_minimum: >-
  {{ [{'service': 'Valkey', 'versions': {'valkey-server': '8.1'}} if __redis_valkey
  else {'service': 'Redis', 'versions': {'redis-server': '8.0'}, 'repository': 'https://packages.redis.io/deb'}] }}
__redis_conflicts: >-
  {{ {__redis_valkey | ternary('redis-server', 'valkey-server'): 'redis_flavor is ' ~ redis_flavor ~ ', and a host cannot change its flavor. Set '
  ~ 'redis_flavor: ' ~ __redis_valkey | ternary('redis', 'valkey') ~ ', or remove that package if it is not in use'} }}
# Valkey runs under the same units, user and paths as Redis.
__redis_unit: redis-server.service
__redis_sentinel_unit: redis-sentinel.service
__redis_exporter: prometheus-redis-exporter.service
__redis_exporter_enabled: "{{ lookup('holdfast.platform.sources', 'redis', 'metrics') | length > 0 }}"
__redis_backup_timer: holdfast-backup-redis.timer
__redis_backups: "{{ redis_backup_repositories | length > 0 }}"
__redis_units: >-
  {{ [__redis_unit] + ([] if __redis_shards else [__redis_sentinel_unit]) + ([__redis_backup_timer] if __redis_backups else [])
  + ([__redis_exporter] if __redis_exporter_enabled else []) }}

# The unit that each package affects. The binaries are in the tools package.
__redis_package_units: >-
  {{ {redis_flavor ~ '-tools': __redis_unit, redis_flavor ~ '-server': __redis_unit}
  | combine({} if __redis_shards else {redis_flavor ~ '-sentinel': __redis_sentinel_unit})
  | combine({'restic': __redis_backup_timer} if __redis_backups else {}) }}

# Data directories. They differ from the package's default, so that files created during installation are never mistaken for a member's data.
__redis_data: /var/lib/redis/holdfast
__redis_sentinel_data: /var/lib/redis/sentinel
__redis_pki: /etc/holdfast/pki/redis
__redis_scripts: /usr/local/lib/holdfast/redis
__redis_backup: /etc/holdfast/backup/redis
__redis_sources: "{{ role_path }}/../../plugins/module_utils"
__redis_interpreter: "#!/usr/bin/python3\n"
# Pre-start commands work in the server's directories. The unit can execute only the server, so they start as root and drop privileges.
__redis_as_redis: /usr/bin/setpriv --reuid redis --regid redis --clear-groups

__redis_files: "{{ __redis_own_files | combine(__redis_valkey_files if __redis_valkey else {}, __redis_backup_declared | holdfast.platform.backup_files) }}"
__redis_own_files:
  /etc/redis/holdfast.conf: {mode: "0640", group: redis, unit: "{{ __redis_unit }}", effect: restart, comments: "#"}
  # The redis_state module applies these settings to a running server. The file contains a password.
  /etc/redis/holdfast-running.conf: {mode: "0600", owner: redis, group: redis, unit: "{{ __redis_unit }}", effect: none}
  /etc/redis/holdfast-sentinel.conf:
    {mode: "0640", group: redis, unit: "{{ __redis_sentinel_unit }}", effect: restart, comments: "#", when: "{{ not __redis_shards }}"}
  # These take effect at the next start, and do not justify a restart.
  /etc/systemd/system/redis-server.service.d/*: {unit: null, effect: none}
  /etc/systemd/system/redis-sentinel.service.d/*: {unit: null, effect: none, when: "{{ not __redis_shards }}"}
  /etc/holdfast/redis/cli.env: {mode: "0600", effect: none}
  /etc/holdfast/redis/exporter.env: {mode: "0600", unit: "{{ __redis_exporter }}", effect: restart, when: "{{ __redis_exporter_enabled }}"}
  /etc/systemd/system/prometheus-redis-exporter.service.d/*:
    {unit: "{{ __redis_exporter }}", effect: restart, comments: "#", when: "{{ __redis_exporter_enabled }}"}
  /usr/local/lib/holdfast/redis/*: {mode: "0755", effect: none}
  # The scripts are the collection's own source files, so the tested code is the deployed code.
  /usr/local/lib/holdfast/redis/snapshot:
    {mode: "0755", effect: none, content: "{{ __redis_interpreter ~ lookup('ansible.builtin.file', __redis_sources ~ '/_redis/snapshot.py') }}\n"}
  /usr/local/lib/holdfast/redis/data:
    {mode: "0755", effect: none, content: "{{ __redis_interpreter ~ lookup('ansible.builtin.file', __redis_sources ~ '/_redis/data.py') }}\n"}
# Empty unit files mask the packages' own units. The wrappers give Valkey's tools their Redis names, as its own installation does.
__redis_valkey_files:
  /etc/systemd/system/valkey-server.service: {effect: none, content: ""}
  /etc/systemd/system/valkey-sentinel.service: {effect: none, content: ""}
  # Not in /etc, where they could not be masked.
  /usr/local/lib/systemd/system/redis-server.service: {effect: none, template: _valkey-server.service.j2}
  /usr/local/lib/systemd/system/redis-sentinel.service: {effect: none, template: _valkey-sentinel.service.j2, when: "{{ not __redis_shards }}"}
  /usr/local/bin/redis-check-rdb: {mode: "0755", effect: none, content: "#!/bin/sh\nexec /usr/bin/valkey-check-rdb \"$@\"\n"}
  /usr/local/bin/redis-cli: {mode: "0755", effect: none, content: "#!/bin/sh\nexec /usr/bin/valkey-cli \"$@\"\n"}
  /usr/local/bin/redis-server: {mode: "0755", effect: none, content: "#!/bin/sh\nexec /usr/bin/valkey-server \"$@\"\n"}
__redis_directories: >-
  {{ dict([__redis_data, __redis_sentinel_data] | product([{'owner': 'redis', 'group': 'redis', 'mode': '0700'}])) }}

# Settings that cannot be changed at runtime (redis/src/config.c, IMMUTABLE_CONFIG).
__redis_immutable:
  - aclfile
  - always-show-logo
  - aof_rewrite_cpulist
  - aof-rewrite-cpulist
  - appenddirname
  - appendfilename
  - bgsave_cpulist
  - bgsave-cpulist
  - bio_cpulist
  - bio-cpulist
  - cluster-config-file
  - cluster-enabled
  - daemonize
  - databases
  - disable-thp
  - enable-debug-command
  - enable-module-command
  - enable-protected-configs
  - io-threads
  - io-threads-do-reads
  - logfile
  - pidfile
  - rdbchecksum
  - server_cpulist
  - server-cpulist
  - set-proc-title
  - supervised
  - syslog-enabled
  - syslog-facility
  - syslog-ident
  - tcp-backlog
  - unixsocket
  - unixsocketperm
# Listener, TLS and path settings. Changing any of them requires a restart.
__redis_static:
  bind: "{{ __redis_self.address }} 127.0.0.1"
  port: 0
  tls-port: "{{ redis_server_port }}"
  tls-cert-file: "{{ __redis_pki }}/redis.crt"
  tls-key-file: "{{ __redis_pki }}/redis.key"
  tls-ca-cert-file: "{{ __redis_pki }}/ca.crt"
  tls-auth-clients: "no"
  tls-replication: "yes"
  protected-mode: "no"
  dir: "{{ __redis_data }}"
  aclfile: "{{ __redis_data }}/users.acl"
  logfile: '""'
  appenddirname: appendonlydir
  dbfilename: dump.rdb

# Redis Cluster settings: first the static ones, then the runtime-configurable ones.
__redis_shards_static:
  cluster-enabled: "yes"
  cluster-config-file: nodes.conf
  cluster-port: "{{ redis_bus_port }}"
  tls-cluster: "yes"
# A lost shard does not stop the others.
__redis_shards_running:
  cluster-node-timeout: "{{ redis_down_after }}"
  cluster-require-full-coverage: "no"
  cluster-announce-ip: "{{ __redis_self.address }}"

# Settings that can be changed at runtime. The site's settings are merged before the reserved ones.
__redis_dynamic: >-
  {{ __redis_overridable_settings | combine(__redis_site_settings, __redis_replication_settings, __redis_shards_running if __redis_shards else {}) }}
__redis_overridable_settings:
  maxmemory: "{{ redis_maxmemory }}"
  maxmemory-policy: "{{ redis_maxmemory_policy }}"
  appendonly: "yes"
  appendfsync: "{{ redis_appendfsync }}"
  save: "{{ redis_save }}"
  min-replicas-to-write: "{{ redis_min_replicas_to_write }}"
  min-replicas-max-lag: "{{ redis_min_replicas_max_lag }}"
  repl-diskless-sync: "yes"
  # A restarted primary does a full sync and rejects writes until one replica has finished, so it must not wait long for the other replica.
  repl-diskless-sync-delay: 1
  repl-timeout: 60
  repl-backlog-size: 16mb
  tcp-keepalive: 60
  replica-read-only: "yes"
__redis_site_settings: >-
  {{ redis_settings | holdfast.platform.unreserved('redis_settings', __redis_reserved) | dict2items | rejectattr('key', 'in', __redis_immutable) | items2dict
  if redis_settings else {} }}
__redis_replication_settings: {replica-announce-ip: "{{ __redis_self.address }}", masteruser: replica, masterauth: "{{ redis_replica_password }}"}

# Settings that a site cannot override.
__redis_reserved: >-
  {{ __redis_static | combine(__redis_replication_settings, __redis_shards_static | combine(__redis_shards_running) if __redis_shards else {}) }}

__redis_static_settings: >-
  {{ redis_settings | dict2items | selectattr('key', 'in', __redis_immutable) | items2dict
  | combine(__redis_static, __redis_shards_static if __redis_shards else {}) }}

__redis_self: "{{ redis_members | selectattr('name', 'equalto', inventory_hostname) | first }}"
__redis_names: "{{ redis_members | map(attribute='name') }}"

# Members with an existing unmanaged server whose data the cluster adopts: `<host>/redis` in site_adopt.
__redis_adopted: >-
  {{ __redis_names | map('regex_replace', '$', '/redis') | intersect(site_adopt | default([]) | holdfast.platform.listed)
  | map('regex_replace', '/redis$', '') }}

# Whether this run both adds a member and restarts an existing one.
__redis_joins_and_restarts: >-
  {{ __redis_in_run | selectattr('__redis_member.standing', 'equalto', 'joinable') | length > 0
  and 'restart' in __redis_in_run | selectattr('__redis_member.standing', 'equalto', 'member') | map(attribute='__redis_bundle.effects')
  | map('dict2items') | flatten | selectattr('key', 'equalto', __redis_unit) | map(attribute='value') }}
__redis_in_run: "{{ ansible_play_hosts | map('extract', hostvars) }}"

# Members that have data or are not part of this run. In check mode, a new host has no certificate to query them; a real run would join them.
__redis_bootstrap_blockers: >-
  {{ __redis_names | difference(__redis_in_run | selectattr('__redis_member.standing', 'defined')
  | selectattr('__redis_member.standing', 'equalto', 'unformed') | map(attribute='inventory_hostname')) }}

# An expression evaluates each variable once, so these name redis_members and not __redis_names.
__redis_addresses: >-
  {{ dict(redis_members | map(attribute='name') | zip(redis_members | holdfast.platform.endpoints(redis_server_port) | map('replace', 'https://', ''))) }}
__redis_sentinels: >-
  {{ {} if __redis_shards else
  dict(redis_members | map(attribute='name') | zip(redis_members | holdfast.platform.endpoints(redis_sentinel_port) | map('replace', 'https://', ''))) }}
__redis_zones: "{{ redis_members | items2dict('name', 'zone') }}"

# Default parameters for all modules of this role.
__redis_access: "{{ __redis_cluster_access | combine({'name': inventory_hostname}) }}"
__redis_cluster_access:
  members: "{{ __redis_addresses }}"
  sentinels: "{{ __redis_sentinels }}"
  cluster: "{{ redis_cluster_name }}"
  topology: "{{ redis_topology }}"
  zones: "{{ __redis_zones }}"
  replicas: "{{ redis_cluster_replicas }}"
  ca: "{{ __redis_pki }}/ca.crt"
  user: holdfast
  passwords: "{{ [redis_admin_passwords] | flatten }}"
__redis_member_access: >-
  {{ __redis_cluster_access | combine({
      'name': inventory_hostname,
      'here': {'server': '127.0.0.1:' ~ redis_server_port, 'sentinel': '127.0.0.1:' ~ redis_sentinel_port},
      'directories': {'server': __redis_data, 'sentinel': __redis_sentinel_data},
      'users': __redis_accounts,
      'watch': {'quorum': redis_members | length // 2 + 1, 'down_after': redis_down_after, 'failover_timeout': redis_failover_timeout,
                'user': 'sentinel', 'password': redis_sentinel_password}}) }}

# The site's users, and those that applications ask for.
__redis_site_users: "{{ lookup('holdfast.platform.provided', 'redis_users', redis_users) }}"

# All users with their currently valid passwords. For replica and Sentinel permissions, see redis.io, ACL rules for Sentinel and Replicas.
__redis_accounts: >-
  {{ lookup('holdfast.platform.accounts', 'redis',
            __redis_site_users | combine(__redis_internal_users, __redis_exporter_user if __redis_exporter_enabled else {})) }}
# The exporter cannot read keys or settings, which include passwords.
__redis_exporter_user:
  holdfast-metrics:
    secret: redis/metrics
    keys: []
    channels: []
    commands: [+ping, +info, +client|setname, +slowlog|len, +slowlog|get, +latency|latest, +latency|histogram, +cluster|info]
    discovery: []
__redis_internal_users:
  holdfast:
    secret: redis/admin
    keys: ["*"]
    channels: ["*"]
    commands: ["+@all"]
    discovery: ["+@all"]
  replica:
    secret: redis/replica
    keys: []
    channels: []
    commands: [+psync, +replconf, +ping]
    discovery: []
  sentinel:
    secret: redis/sentinel
    keys: []
    channels: ["*"]
    commands:
      - +multi
      - +slaveof
      - +ping
      - +exec
      - +subscribe
      - +config|rewrite
      - +role
      - +publish
      - +info
      - +client|setname
      - +client|kill
      - +script|kill
    discovery: [+ping, +publish, +client|setname, +sentinel|is-master-down-by-addr]

# The secrets whose rotation is in the current phase, and the credentials that the members use internally.
__redis_rotating: "{{ lookup('holdfast.platform.rotating', 'redis', redis_rotation_phase) }}"
__redis_internal_credentials: >-
  {{ [{'secret': 'redis/admin', 'user': 'holdfast'}, {'secret': 'redis/replica', 'user': 'replica'}, {'secret': 'redis/sentinel', 'user': 'sentinel'}]
  + ([{'secret': 'redis/metrics', 'user': 'holdfast-metrics'}] if __redis_exporter_enabled else []) }}

# The guard queries the members and Sentinels to decide whether a member can stop. The cluster lock is in etcd.
__redis_certificate:
  ca: "{{ __redis_pki }}/ca.crt"
  certificate: "{{ __redis_pki }}/redis.crt"
  key: "{{ __redis_pki }}/redis.key"
__redis_guard:
  kind: "{{ 'redis_shards' if __redis_shards else 'redis' }}"
  name: "{{ inventory_hostname }}"
  controller: "{{ lookup('holdfast.platform.controller') }}"
  members: "{{ __redis_addresses }}"
  sentinels: "{{ __redis_sentinels }}"
  zones: "{{ __redis_zones }}"
  cluster: "{{ redis_cluster_name }}"
  lag: "{{ redis_guard_lag }}"
  access: "{{ __redis_certificate | combine({'user': 'holdfast', 'password': [redis_admin_passwords] | flatten | first}) }}"
  lock: >-
    {{ __redis_certificate | combine({'endpoints': redis_etcd_endpoints | holdfast.platform.listed, 'user': redis_etcd_user, 'password': redis_etcd_password,
    'prefix': redis_etcd_prefix ~ 'guard/' ~ redis_cluster_name ~ '/'}) }}

# The backup definition: source, method and repositories.
__redis_backup_declared:
  service: redis
  title: Redis
  cluster: "{{ redis_cluster_name }}-{{ redis_group }}"
  after: "{{ __redis_unit }}"
  produce: ["{{ __redis_scripts }}/snapshot"]
  environment: {}
  repositories: "{{ redis_backup_repositories }}"
  passphrase: "{{ redis_backup_passphrase }}"
  ssh_key: "{{ redis_backup_ssh_key }}"
  calendar: "{{ redis_backup_calendar }}"
  keep: "{{ redis_backup_keep | holdfast.platform.typed('redis_backup_keep') }}"

# Whether this phase changes files: certificates and trusted roots (for a site CA rotation or due renewals), or backup store keys.
__redis_needs_deploy: >-
  {{ (redis_rotation_phase in ['added', 'switched', 'retired']
       and (lookup('holdfast.platform.rotating', 'pki', redis_rotation_phase)
            + lookup('holdfast.platform.backup_rotation', redis_rotation_phase, 'redis').secrets) | length > 0)
  or (redis_rotation_phase == 'added' and redis_rotation_due | bool) }}
