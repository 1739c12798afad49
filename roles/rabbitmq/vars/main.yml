---
# What this role calls things on the distributions that it knows.
# A first run installs these together with those of other services. The server is not among them: its version depends on the other members.
__rabbitmq_packages: [restic, openssh-client]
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
__rabbitmq_programs: /usr/local/lib/holdfast/rabbitmq
__rabbitmq_backup: /etc/holdfast/backup/rabbitmq

__rabbitmq_files: "{{ __rabbitmq_own_files | combine(__rabbitmq_backup_declared | holdfast.platform.backup_files) }}"
__rabbitmq_own_files:
  /etc/rabbitmq/*: {mode: "0644"}
  /etc/rabbitmq/rabbitmq.conf: {mode: "0640", group: rabbitmq}
  /etc/rabbitmq/client-ca.crt:
    effect: reload
    when: "{{ __rabbitmq_client_cas | length > 0 }}"
    content: "{{ __rabbitmq_client_cas | map(attribute='content') | join('\n') }}\n"
  # Only a server without data reads it. It holds a password.
  /etc/rabbitmq/conf.d/*: {mode: "0640", group: rabbitmq, effect: none}
  # A server that runs is told by rabbitmq_member.
  /etc/holdfast/rabbitmq/home/.erlang.cookie: {mode: "0400", owner: rabbitmq, group: rabbitmq, effect: none}
  /etc/holdfast/rabbitmq/access.json: {mode: "0600", effect: none}
  # Counts from the next start on, and is worth none.
  /etc/systemd/system/rabbitmq-server.service.d/*: {effect: none}
  /usr/local/lib/holdfast/rabbitmq/*: {mode: "0755", effect: none}
  # The program is the collection's own code: what is tested is what runs.
  /usr/local/lib/holdfast/rabbitmq/snapshot:
    mode: "0755"
    effect: none
    content: "#!/usr/bin/python3\n{{ lookup('ansible.builtin.file', role_path ~ '/../../plugins/module_utils/_rabbitmq/snapshot.py') }}\n"

# What the site sets itself, before what it must not. RabbitMQ looks every 5 s whether who leads a queue is still there: too late for one that was cut off.
__rabbitmq_settings: >-
  {{ {'vm_memory_high_watermark.relative': rabbitmq_memory, 'disk_free_limit.absolute': __rabbitmq_disk_free, 'default_queue_type': 'quorum',
      'cluster_partition_handling': 'pause_minority', 'heartbeat': 30, 'raft.adaptive_failure_detector.poll_interval': 1500,
      'quorum_queue.continuous_membership_reconciliation.enabled': true,
      'quorum_queue.continuous_membership_reconciliation.target_group_size': [3, rabbitmq_members | length] | min}
  | combine(__rabbitmq_certificate_login if rabbitmq_client_certificates | bool else {},
            rabbitmq_settings | holdfast.platform.unreserved('rabbitmq_settings', __rabbitmq_reserved), __rabbitmq_reserved) }}
__rabbitmq_reserved: >-
  {{ {'listeners.tcp': 'none', 'listeners.ssl.default': rabbitmq_client_port, 'management.ssl.port': rabbitmq_management_port,
      'prometheus.ssl.port': rabbitmq_metrics_port, 'prometheus.tcp.ip': '127.0.0.1', 'log.console': true, 'log.file': false,
      'ssl_options.verify': 'verify_peer' if rabbitmq_client_certificates | bool else 'verify_none'}
  | combine(dict(['ssl_options', 'management.ssl', 'prometheus.ssl'] | map('regex_replace', '$', '.cacertfile') | product([__rabbitmq_pki ~ '/ca.crt'])),
            dict(['ssl_options', 'management.ssl', 'prometheus.ssl'] | map('regex_replace', '$', '.certfile') | product([__rabbitmq_pki ~ '/rabbitmq.crt'])),
            dict(['ssl_options', 'management.ssl', 'prometheus.ssl'] | map('regex_replace', '$', '.keyfile') | product([__rabbitmq_pki ~ '/rabbitmq.key'])),
            {'ssl_options.cacertfile': '/etc/rabbitmq/client-ca.crt'} if rabbitmq_client_certificates | bool and __rabbitmq_client_cas else {}) }}
__rabbitmq_certificate_login:
  ssl_options.fail_if_no_peer_cert: false
  ssl_cert_login_from: common_name
  auth_mechanisms.1: PLAIN
  auth_mechanisms.2: AMQPLAIN
  auth_mechanisms.3: EXTERNAL
__rabbitmq_client_cas: >-
  {{ query('holdfast.platform.documents', rabbitmq_client_ca_files | holdfast.platform.listed, variable='rabbitmq_client_ca_files', format='text') }}
# A size that RabbitMQ can read is written as it is. Converting it would restart the members of existing sites.
__rabbitmq_disk_bytes: "{{ rabbitmq_disk_free | holdfast.platform.typed('rabbitmq_disk_free') }}"
__rabbitmq_disk_free: "{{ rabbitmq_disk_free if __rabbitmq_disk_bytes and rabbitmq_disk_free | holdfast.platform.rabbitmq_size else __rabbitmq_disk_bytes }}"
__rabbitmq_limits: "{{ __rabbitmq_settings | dict2items | selectattr('key', 'match', 'disk_free_limit[.]|vm_memory_high_watermark[.]') | items2dict }}"
__rabbitmq_plugins: >-
  {{ (['rabbitmq_management', 'rabbitmq_prometheus'] + (rabbitmq_plugins | holdfast.platform.listed | join(' ')).split()
  + (['rabbitmq_auth_mechanism_ssl'] if rabbitmq_client_certificates | bool else [])) | unique }}

# RabbitMQ knows its members by names that have to resolve, and keeps them for ever.
__rabbitmq_names: "{{ rabbitmq_members | map(attribute='name') }}"
__rabbitmq_nodes: "{{ dict(__rabbitmq_names | zip(rabbitmq_members | map(attribute='fqdn') | map('regex_replace', '^', 'rabbit@'))) }}"
__rabbitmq_node: "{{ __rabbitmq_nodes[inventory_hostname] }}"
__rabbitmq_urls: "{{ dict(__rabbitmq_names | zip(rabbitmq_members | holdfast.platform.endpoints(rabbitmq_management_port))) }}"

# Where the members stand that have no data, or began to found the cluster; and the others, or those that are not part of this run. In check
# mode a new host lacks the certificate to ask them with: it would join them.
__rabbitmq_beginners: >-
  {{ ansible_play_hosts | map('extract', hostvars) | selectattr('__rabbitmq_member.standing', 'defined')
  | selectattr('__rabbitmq_member.standing', 'in', ['unformed', 'founding']) }}
__rabbitmq_standings: >-
  {{ dict(__rabbitmq_beginners | map(attribute='inventory_hostname') | zip(__rabbitmq_beginners | map(attribute='__rabbitmq_member.standing'))) }}
__rabbitmq_elsewhere: "{{ __rabbitmq_names | difference(__rabbitmq_standings) }}"

# The members of this run that start without data, and the others that have a restart pending.
__rabbitmq_asked: "{{ ansible_play_hosts | map('extract', hostvars) | selectattr('__rabbitmq_member.begins', 'defined') }}"
__rabbitmq_joining: "{{ __rabbitmq_asked | selectattr('__rabbitmq_member.begins') | map(attribute='inventory_hostname') }}"
__rabbitmq_restarting: >-
  {{ __rabbitmq_asked | rejectattr('__rabbitmq_member.begins') | map(attribute='__rabbitmq_bundle.effects') | map('dict2items') | flatten
  | selectattr('key', 'equalto', __rabbitmq_unit) | selectattr('value', 'equalto', 'restart') | length > 0 }}

# Defaults of every module of this role.
__rabbitmq_access:
  name: "{{ inventory_hostname }}"
  members: "{{ __rabbitmq_urls }}"
  nodes: "{{ __rabbitmq_nodes }}"
  ca: "{{ __rabbitmq_pki }}/ca.crt"
  user: "{{ rabbitmq_admin_user }}"
  password: "{{ rabbitmq_admin_password }}"

# The page of the management interface comes without a login, as soon as the member serves.
__rabbitmq_ready:
  url: "{{ __rabbitmq_urls[inventory_hostname] }}/"
  ca: "{{ __rabbitmq_pki }}/ca.crt"

# Where verify tries itself, and who administers.
__rabbitmq_own_vhosts: {holdfast: {description: Where Holdfast sends messages to itself}}
__rabbitmq_own_users:
  holdfast:
    secret: rabbitmq/admin
    own: true
    tags: [administrator]
    permissions: {holdfast: {configure: ".*", write: ".*", read: ".*"}}
__rabbitmq_accounts: "{{ lookup('holdfast.platform.rabbitmq_users', rabbitmq_users | combine(__rabbitmq_own_users)) }}"
__rabbitmq_definitions: >-
  {{ query('holdfast.platform.documents', rabbitmq_definitions_files | holdfast.platform.listed, variable='rabbitmq_definitions_files') }}
# Defaults of the module rabbitmq_state.
__rabbitmq_declared: >-
  {{ __rabbitmq_access | combine({'vhosts': rabbitmq_vhosts | combine(__rabbitmq_own_vhosts) | to_json, 'users': __rabbitmq_accounts},
  {'definitions': __rabbitmq_definitions | to_json} if rabbitmq_definitions_files | holdfast.platform.listed else {}) }}

# The secrets whose rotation is at the phase that is carried out, and what the members themselves log in with.
__rabbitmq_rotating: "{{ lookup('holdfast.platform.rotating', 'rabbitmq', rabbitmq_rotation_phase) }}"
__rabbitmq_own_credentials:
  - {secret: rabbitmq/admin, user: holdfast, own: true}

# Who may stop when: the members are asked, and the cluster's lock lies in etcd.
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

# What is copied, how, and where to.
__rabbitmq_backup_declared:
  service: rabbitmq
  title: RabbitMQ
  cluster: "{{ rabbitmq_group }}"
  after: "{{ __rabbitmq_unit }}"
  produce: ["{{ __rabbitmq_programs }}/snapshot"]
  environment: {}
  repositories: "{{ rabbitmq_backup_repositories }}"
  passphrase: "{{ rabbitmq_backup_passphrase }}"
  ssh_key: "{{ rabbitmq_backup_ssh_key }}"
  calendar: "{{ rabbitmq_backup_calendar }}"
  keep: "{{ rabbitmq_backup_keep | holdfast.platform.typed('rabbitmq_backup_keep') }}"

# Whether files change in this phase: certificates and trusted roots, those of the site's CA or all that are old, keys for the backup stores, or
# the cookie.
__rabbitmq_follows: >-
  {{ (rabbitmq_rotation_phase in ['added', 'switched', 'retired']
       and (lookup('holdfast.platform.rotating', 'pki', rabbitmq_rotation_phase)
            + lookup('holdfast.platform.backup_rotation', rabbitmq_rotation_phase, 'rabbitmq').secrets) | length > 0)
  or (rabbitmq_rotation_phase == 'switched' and 'rabbitmq/cookie' in __rabbitmq_rotating)
  or (rabbitmq_rotation_phase == 'added' and rabbitmq_rotation_due | bool) }}
