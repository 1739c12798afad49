---
# Package, unit and path names on the supported distributions.
# The first run installs these packages together with those of other services. The server is excluded, because its version depends on the other members.
__rabbitmq_packages: [restic, openssh-client]
__rabbitmq_minimum: [{service: RabbitMQ, versions: {rabbitmq-server: "4.0"}, repository: "https://deb1.rabbitmq.com"}]
# The Erlang packages that the server needs. They change only in an upgrade, one member at a time.
__rabbitmq_erlang:
  [erlang-base, erlang-asn1, erlang-crypto, erlang-eldap, erlang-ftp, erlang-inets, erlang-mnesia, erlang-os-mon, erlang-parsetools,
   erlang-public-key, erlang-runtime-tools, erlang-snmp, erlang-ssl, erlang-syntax-tools, erlang-tftp, erlang-tools, erlang-xmerl]
__rabbitmq_unit: rabbitmq-server.service
__rabbitmq_backup_timer: holdfast-backup-rabbitmq.timer
__rabbitmq_backups: "{{ rabbitmq_backup_repositories | length > 0 }}"
__rabbitmq_units: "{{ [__rabbitmq_unit] + ([__rabbitmq_backup_timer] if __rabbitmq_backups else []) }}"
__rabbitmq_package_units: >-
  {{ dict((['rabbitmq-server'] + __rabbitmq_erlang) | product([__rabbitmq_unit]))
  | combine({'restic': __rabbitmq_backup_timer} if __rabbitmq_backups else {}) }}

__rabbitmq_data: /var/lib/rabbitmq/mnesia
__rabbitmq_pki: /etc/holdfast/pki/rabbitmq
__rabbitmq_scripts: /usr/local/lib/holdfast/rabbitmq
__rabbitmq_backup: /etc/holdfast/backup/rabbitmq

__rabbitmq_files: "{{ __rabbitmq_own_files | combine(__rabbitmq_backup_declared | holdfast.platform.backup_files) }}"
__rabbitmq_own_files:
  /etc/rabbitmq/*: {mode: "0644"}
  /etc/rabbitmq/rabbitmq.conf: {mode: "0640", group: rabbitmq}
  /etc/rabbitmq/rabbitmq-env.conf: {comments: "#"}
  /etc/rabbitmq/client-ca.crt:
    effect: reload
    when: "{{ __rabbitmq_client_cas | length > 0 }}"
    content: "{{ __rabbitmq_client_cas | map(attribute='content') | join('\n') }}\n"
  # Only a server without data reads this file. It contains a password.
  /etc/rabbitmq/conf.d/*: {mode: "0640", group: rabbitmq, effect: none}
  # rabbitmq_member applies the cookie to a running server.
  /etc/holdfast/rabbitmq/home/.erlang.cookie: {mode: "0400", owner: rabbitmq, group: rabbitmq, effect: none}
  /etc/holdfast/rabbitmq/access.json: {mode: "0600", effect: none}
  # Takes effect at the next start, and does not justify a restart.
  /etc/systemd/system/rabbitmq-server.service.d/*: {effect: none}
  /usr/local/lib/holdfast/rabbitmq/*: {mode: "0755", effect: none}
  # The script is installed from the collection's source, so the tested code is the code that runs.
  /usr/local/lib/holdfast/rabbitmq/snapshot:
    mode: "0755"
    effect: none
    content: "#!/usr/bin/python3\n{{ lookup('ansible.builtin.file', role_path ~ '/../../plugins/module_utils/_rabbitmq/snapshot.py') }}\n"

# Overridable defaults, then reserved settings. By default, RabbitMQ polls queue leaders every 5 s, which is too slow to detect a partitioned one.
__rabbitmq_settings: >-
  {{ {'vm_memory_high_watermark.relative': rabbitmq_memory, 'disk_free_limit.absolute': __rabbitmq_disk_free, 'default_queue_type': 'quorum',
      'cluster_partition_handling': 'pause_minority', 'heartbeat': 30, 'raft.adaptive_failure_detector.poll_interval': 1500,
      'quorum_queue.continuous_membership_reconciliation.enabled': true,
      'quorum_queue.continuous_membership_reconciliation.target_group_size': [3, rabbitmq_members | length] | min}
  | combine(__rabbitmq_certificate_login if rabbitmq_client_certificates | bool else {},
            rabbitmq_settings | holdfast.platform.unreserved('rabbitmq_settings', __rabbitmq_reserved), __rabbitmq_reserved) }}
# The order is that of the lines in rabbitmq.conf, and changing it restarts the members. Unquoted, three-part names would look like modules.
__rabbitmq_reserved:
  listeners.tcp: none
  "listeners.ssl.default": "{{ rabbitmq_client_port }}"
  "management.ssl.port": "{{ rabbitmq_management_port }}"
  "prometheus.ssl.port": "{{ rabbitmq_metrics_port }}"
  "prometheus.tcp.ip": 127.0.0.1
  log.console: true
  log.file: false
  ssl_options.verify: "{{ 'verify_peer' if rabbitmq_client_certificates | bool else 'verify_none' }}"
  ssl_options.cacertfile: "{{ '/etc/rabbitmq/client-ca.crt' if rabbitmq_client_certificates | bool and __rabbitmq_client_cas else __rabbitmq_pki ~ '/ca.crt' }}"
  "management.ssl.cacertfile": "{{ __rabbitmq_pki }}/ca.crt"
  "prometheus.ssl.cacertfile": "{{ __rabbitmq_pki }}/ca.crt"
  ssl_options.certfile: "{{ __rabbitmq_pki }}/rabbitmq.crt"
  "management.ssl.certfile": "{{ __rabbitmq_pki }}/rabbitmq.crt"
  "prometheus.ssl.certfile": "{{ __rabbitmq_pki }}/rabbitmq.crt"
  ssl_options.keyfile: "{{ __rabbitmq_pki }}/rabbitmq.key"
  "management.ssl.keyfile": "{{ __rabbitmq_pki }}/rabbitmq.key"
  "prometheus.ssl.keyfile": "{{ __rabbitmq_pki }}/rabbitmq.key"
__rabbitmq_certificate_login:
  ssl_options.fail_if_no_peer_cert: false
  ssl_cert_login_from: common_name
  auth_mechanisms.1: PLAIN
  auth_mechanisms.2: AMQPLAIN
  auth_mechanisms.3: EXTERNAL
__rabbitmq_client_cas: >-
  {{ query('holdfast.platform.documents', rabbitmq_client_ca_files | holdfast.platform.listed, variable='rabbitmq_client_ca_files', format='text') }}
# A size that RabbitMQ can parse is written unchanged. Converting it would restart the members of existing sites.
__rabbitmq_disk_bytes: "{{ rabbitmq_disk_free | holdfast.platform.typed('rabbitmq_disk_free') }}"
__rabbitmq_disk_free: "{{ rabbitmq_disk_free if __rabbitmq_disk_bytes and rabbitmq_disk_free | holdfast.platform.rabbitmq_size else __rabbitmq_disk_bytes }}"
__rabbitmq_limits: "{{ __rabbitmq_settings | dict2items | selectattr('key', 'match', 'disk_free_limit[.]|vm_memory_high_watermark[.]') | items2dict }}"
__rabbitmq_plugins: >-
  {{ (['rabbitmq_management', 'rabbitmq_prometheus'] + (rabbitmq_plugins | holdfast.platform.listed | join(' ')).split()
  + (['rabbitmq_auth_mechanism_ssl'] if rabbitmq_client_certificates | bool else [])) | unique }}

# RabbitMQ identifies members by node names, which must resolve and can never change.
__rabbitmq_names: "{{ rabbitmq_members | map(attribute='name') }}"
__rabbitmq_nodes: "{{ dict(rabbitmq_members | map(attribute='name') | zip(rabbitmq_members | map(attribute='fqdn') | map('regex_replace', '^', 'rabbit@'))) }}"
__rabbitmq_node: "{{ __rabbitmq_nodes[inventory_hostname] }}"
__rabbitmq_urls: "{{ dict(rabbitmq_members | map(attribute='name') | zip(rabbitmq_members | holdfast.platform.endpoints(rabbitmq_management_port))) }}"

# The membership state of the members that have no data or an interrupted bootstrap; then all other members, including those outside this run.
# In check mode, a new host has no certificate to query the other members with, and is assumed to join them.
__rabbitmq_unformed: >-
  {{ ansible_play_hosts | map('extract', hostvars) | selectattr('__rabbitmq_member.standing', 'defined')
  | selectattr('__rabbitmq_member.standing', 'in', ['unformed', 'founding']) }}
__rabbitmq_membership_states: >-
  {{ dict(__rabbitmq_unformed | map(attribute='inventory_hostname') | zip(__rabbitmq_unformed | map(attribute='__rabbitmq_member.standing'))) }}
__rabbitmq_bootstrap_blockers: "{{ __rabbitmq_names | difference(__rabbitmq_membership_states) }}"

# The members of this run that start without data, and whether any other member has a pending restart.
__rabbitmq_checked: "{{ ansible_play_hosts | map('extract', hostvars) | selectattr('__rabbitmq_member.begins', 'defined') }}"
__rabbitmq_joining: "{{ __rabbitmq_checked | selectattr('__rabbitmq_member.begins') | map(attribute='inventory_hostname') }}"
__rabbitmq_restarting: >-
  {{ __rabbitmq_checked | rejectattr('__rabbitmq_member.begins') | map(attribute='__rabbitmq_bundle.effects') | map('dict2items') | flatten
  | selectattr('key', 'equalto', __rabbitmq_unit) | selectattr('value', 'equalto', 'restart') | length > 0 }}

# Default options for every module of this role.
__rabbitmq_access:
  name: "{{ inventory_hostname }}"
  members: "{{ __rabbitmq_urls }}"
  nodes: "{{ __rabbitmq_nodes }}"
  ca: "{{ __rabbitmq_pki }}/ca.crt"
  user: "{{ rabbitmq_admin_user }}"
  password: "{{ rabbitmq_admin_password }}"

# The management UI page needs no login, and is available as soon as the member is serving.
__rabbitmq_ready:
  url: "{{ __rabbitmq_urls[inventory_hostname] }}/"
  ca: "{{ __rabbitmq_pki }}/ca.crt"

# The virtual host for the test messages of verify, and the administrator.
__rabbitmq_own_vhosts: {holdfast: {description: Where Holdfast sends messages to itself}}
__rabbitmq_own_users:
  holdfast:
    secret: rabbitmq/admin
    own: true
    tags: [administrator]
    permissions: {holdfast: {configure: ".*", write: ".*", read: ".*"}}
# The site's own, and those that applications ask for.
__rabbitmq_site_users: "{{ lookup('holdfast.platform.provided', 'rabbitmq_users', rabbitmq_users) }}"
__rabbitmq_site_vhosts: "{{ lookup('holdfast.platform.provided', 'rabbitmq_vhosts', rabbitmq_vhosts) }}"
__rabbitmq_accounts: "{{ lookup('holdfast.platform.accounts', 'rabbitmq', __rabbitmq_site_users | combine(__rabbitmq_own_users)) }}"
__rabbitmq_definitions: >-
  {{ query('holdfast.platform.documents', rabbitmq_definitions_files | holdfast.platform.listed, variable='rabbitmq_definitions_files') }}
# Default options for the rabbitmq_state module.
__rabbitmq_declared: >-
  {{ __rabbitmq_access | combine({'vhosts': __rabbitmq_site_vhosts | combine(__rabbitmq_own_vhosts) | to_json, 'users': __rabbitmq_accounts},
  {'definitions': __rabbitmq_definitions | to_json} if rabbitmq_definitions_files | holdfast.platform.listed else {}) }}

# The secrets whose rotation is in the current phase, and the members' own credentials.
__rabbitmq_rotating: "{{ lookup('holdfast.platform.rotating', 'rabbitmq', rabbitmq_rotation_phase) }}"
__rabbitmq_own_credentials:
  - {secret: rabbitmq/admin, user: holdfast, own: true}

# The guard queries the members and holds the cluster lock in etcd to decide when a member can stop.
__rabbitmq_certificate:
  ca: "{{ __rabbitmq_pki }}/ca.crt"
  certificate: "{{ __rabbitmq_pki }}/rabbitmq.crt"
  key: "{{ __rabbitmq_pki }}/rabbitmq.key"
__rabbitmq_guard:
  kind: rabbitmq
  name: "{{ inventory_hostname }}"
  controller: "{{ lookup('holdfast.platform.controller') }}"
  members: "{{ __rabbitmq_urls }}"
  servers: "{{ __rabbitmq_nodes }}"
  access: "{{ __rabbitmq_certificate | combine({'user': rabbitmq_admin_user, 'password': rabbitmq_admin_password}) }}"
  lock: >-
    {{ __rabbitmq_certificate | combine({'endpoints': rabbitmq_etcd_endpoints | holdfast.platform.listed, 'user': rabbitmq_etcd_user,
    'password': rabbitmq_etcd_password, 'prefix': rabbitmq_etcd_prefix ~ 'guard/' ~ rabbitmq_group ~ '/'}) }}

# The backup source, schedule and repositories.
__rabbitmq_backup_declared:
  service: rabbitmq
  title: RabbitMQ
  cluster: "{{ rabbitmq_group }}"
  after: "{{ __rabbitmq_unit }}"
  produce: ["{{ __rabbitmq_scripts }}/snapshot"]
  environment: {}
  repositories: "{{ rabbitmq_backup_repositories }}"
  passphrase: "{{ rabbitmq_backup_passphrase }}"
  ssh_key: "{{ rabbitmq_backup_ssh_key }}"
  calendar: "{{ rabbitmq_backup_calendar }}"
  keep: "{{ rabbitmq_backup_keep | holdfast.platform.typed('rabbitmq_backup_keep') }}"

# Whether this phase changes files: certificates and trusted roots (for a site CA rotation, or when due for renewal), backup store keys, or
# the cookie.
__rabbitmq_rotation_changes_files: >-
  {{ (rabbitmq_rotation_phase in ['added', 'switched', 'retired']
       and (lookup('holdfast.platform.rotating', 'pki', rabbitmq_rotation_phase)
            + lookup('holdfast.platform.backup_rotation', rabbitmq_rotation_phase, 'rabbitmq').secrets) | length > 0)
  or (rabbitmq_rotation_phase == 'switched' and 'rabbitmq/cookie' in __rabbitmq_rotating)
  or (rabbitmq_rotation_phase == 'added' and rabbitmq_rotation_due | bool) }}
