---
__kafka_packages: [default-jre-headless, restic, openssh-client]
__kafka_units: >-
  {{ ['kafka.service', 'holdfast-kafka-metrics.timer'] + (['holdfast-backup-kafka.timer'] if __kafka_repositories else [])
     + ([__kafka_mirror_unit] if __kafka_mirrors else []) }}
__kafka_pki: /etc/holdfast/pki/kafka
__kafka_version: "{{ lookup('holdfast.platform.artifact', 'kafka') }}"
__kafka_artifact:
  names: [kafka]
  unpack: true
  url: "{{ kafka_mirror_url }}"
  directory: "{{ mirror_directory | default(omit) }}"
  lock: "{{ mirror_lock | default(omit) }}"
# A server stops only after it has handed over its partitions, and after a crash it checks its logs first.
__kafka_timeout: 900

# The site's declarations, and those that applications ask for.
__kafka_site:
  kafka_topics: "{{ lookup('holdfast.platform.provided', 'kafka_topics', kafka_topics) }}"
  kafka_users: "{{ lookup('holdfast.platform.provided', 'kafka_users', kafka_users) }}"
  kafka_brokers: "{{ kafka_brokers | holdfast.platform.listed }}"
  kafka_controllers: "{{ kafka_controllers | holdfast.platform.listed }}"
  kafka_settings: "{{ kafka_settings }}"

# This host, and the connection to the cluster.
__kafka_servers: "{{ lookup('holdfast.platform.kafka', 'servers', {'brokers': __kafka_site.kafka_brokers, 'controllers': __kafka_site.kafka_controllers}) }}"
__kafka_self: "{{ __kafka_servers[inventory_hostname] }}"
__kafka_guard: "{{ lookup('holdfast.platform.guard', 'kafka') | combine({'servers': __kafka_servers}) }}"
__kafka_moves:
  guard: "{{ __kafka_guard }}"
  throttle: "{{ kafka_move_throttle | holdfast.platform.typed('kafka_move_throttle') }}"
  timeout: "{{ kafka_move_timeout | holdfast.platform.typed('kafka_move_timeout') }}"
__kafka_accounts: "{{ lookup('holdfast.platform.accounts', 'kafka', __kafka_site.kafka_users) }}"
__kafka_empty: >-
  {{ ansible_play_hosts | zip(ansible_play_hosts | map('extract', hostvars, ['__kafka_installed', 'holding'])) | rejectattr('1') | map('first') | sort }}

# Backups.
__kafka_backup: /etc/holdfast/backup/kafka/settings.json
__kafka_repositories: "{{ lookup('holdfast.platform.backup_repositories', 'kafka') }}"
__kafka_backup_declared:
  service: kafka
  title: Kafka
  after: kafka.service
  produce: [/usr/bin/python3, -B, -m, "{{ __kafka_library | basename }}._kafka.backup", /etc/kafka/member.json]
  environment: {PYTHONPATH: "{{ __kafka_library | dirname }}"}
  repositories: "{{ __kafka_repositories }}"
  passphrase: "{{ lookup('holdfast.platform.secret', 'kafka/backup') }}"
  ssh_key: "{{ lookup('holdfast.platform.secret', 'kafka/backup_ssh') }}"
  calendar: "{{ kafka_backup_calendar }}"
  keep: "{{ kafka_backup_keep | holdfast.platform.typed('kafka_backup_keep') }}"

# The other site of a pair. Each site's brokers trust the other's certificates.
__kafka_paired: "{{ 'kafka' in site_peer.members | default({}) }}"
__kafka_mirrors: "{{ __kafka_paired and __kafka_self.broker > 0 }}"
__kafka_mirror_unit: holdfast-kafka-mirror.service
__kafka_roots: "{{ '/etc/kafka/ca.crt' if __kafka_paired else __kafka_pki ~ '/ca.crt' }}"
__kafka_peer:
  name: "{{ site_peer.name }}"
  primary: "{{ site_peer.primary }}"
  servers: "{{ lookup('holdfast.platform.kafka', 'peers', lookup('holdfast.platform.peer', 'port', 'kafka', 'broker')) }}"
  access: "{{ __kafka_guard.access | combine({'ca': __kafka_roots}) }}"
__kafka_pair:
  guard: "{{ __kafka_guard }}"
  peer: "{{ __kafka_peer }}"
  timeout: "{{ kafka_failover_timeout | holdfast.platform.typed('kafka_failover_timeout') }}"
# Only a broker knows how far the standby is.
__kafka_first_broker: "{{ (ansible_play_hosts | select('in', __kafka_site.kafka_brokers) | list + ansible_play_hosts) | first }}"
__kafka_pair_files:
  /etc/kafka/ca.crt:
    content: "{{ lookup('holdfast.platform.trusted_roots') | trim }}\n{{ lookup('holdfast.platform.peer', 'roots') | trim }}\n"
    unit: kafka.service
__kafka_mirror_files:
  /etc/kafka/mirror.properties:
    content: "{{ lookup('holdfast.platform.kafka', 'properties', __kafka_tls | combine(__kafka_mirror_settings)) }}"
    unit: "{{ __kafka_mirror_unit }}"
  /etc/systemd/system/holdfast-kafka-mirror.service:
    content: "{{ lookup('ansible.builtin.template', '_mirror.service.j2') }}"
    unit: "{{ __kafka_mirror_unit }}"
__kafka_mirror_settings:
  clusters: [active, standby]
  "active.bootstrap.servers": >-
    {{ __kafka_peer.servers.values() | map(attribute='address') | product([lookup('holdfast.platform.peer', 'port', 'kafka', 'broker')]) | map('join', ':') }}
  "standby.bootstrap.servers": "{{ __kafka_self.address }}:{{ __kafka_self.broker }}"
  "security.protocol": SSL
  "active->standby.enabled": true
  # Topics keep their names, so clients need only the other site's addresses.
  "replication.policy.class": org.apache.kafka.connect.mirror.IdentityReplicationPolicy
  "topics.exclude": ['mm2.*\.internal', '.*\.checkpoints\.internal', __.*]
  "replication.factor": 3
  "tasks.max": 2
  # Each site's inventory sets these, and the ACLs include the site's role.
  "sync.topic.acls.enabled": false
  "sync.topic.configs.enabled": false
  # Nothing is written to the active site.
  "emit.heartbeats.enabled": false
  "offset-syncs.topic.location": target
  "sync.group.offsets.enabled": true
  "sync.group.offsets.interval.seconds": 5
  "emit.checkpoints.interval.seconds": 5
  "refresh.topics.interval.seconds": 15
  "refresh.groups.interval.seconds": 15
  "active.consumer.isolation.level": read_committed
  "active.consumer.request.timeout.ms": 10000
  "standby.producer.max.request.size": 33554432
  "standby.producer.enable.idempotence": true
  "standby.plugin.discovery": service_load
  "standby.scheduled.rebalance.max.delay.ms": 0
  # Holdfast reads these positions to measure the lag.
  "standby.offset.flush.interval.ms": 5000
  "offset.storage.partitions": 1
  "offset.storage.segment.bytes": 16777216

# The code of the metrics, the backup and the mirror, with all files that it imports.
__kafka_library: /usr/local/lib/holdfast/kafka/holdfast_kafka
__kafka_sources:
  [_kafka/acls.py, _kafka/backup.py, _kafka/client.py, _kafka/cluster.py, _kafka/codec.py, _kafka/connection.py, _kafka/metrics.py, _kafka/mirror.py,
   _kafka/offsets.py, _kafka/progress.py, _kafka/records.py, _kafka/role.py, _kafka/scram.py, _kafka/topics.py, _kafka/users.py, _backup/restic.py,
   _cluster/data_loss.py, _cluster/guard.py, _cluster/lock.py, _cluster/rest.py, _host/durable.py, _host/login.py, _host/ports.py, _host/run.py,
   _host/wait.py, _reconcile/plan.py, _reconcile/run.py]
__kafka_code: >-
  {%- set files = {} -%}
  {%- for name in __kafka_sources -%}
  {%- set _ = files.update({__kafka_library ~ '/' ~ name: {'content': lookup('ansible.builtin.file', role_path ~ '/../../plugins/module_utils/' ~ name)}}) -%}
  {%- endfor -%}
  {{ files }}
__kafka_member:
  name: "{{ inventory_hostname }}"
  servers: "{{ __kafka_servers }}"
  access: "{{ __kafka_guard.access }}"
  users: "{{ __kafka_accounts | map(attribute='name') | sort }}"
  peer: "{{ __kafka_peer if __kafka_paired else {} }}"

__kafka_files:
  /etc/kafka/member.json:
    content: "{{ __kafka_member | to_json(sort_keys=true) }}"
  /etc/kafka/server.properties:
    content: "{{ lookup('holdfast.platform.kafka', 'properties', __kafka_configuration) }}"
    unit: kafka.service
    group: kafka
    mode: "0640"
  /etc/kafka/admin.properties:
    content: "{{ lookup('holdfast.platform.kafka', 'properties', __kafka_tls | combine({'security.protocol': 'SSL'})) }}"
  /etc/kafka/log4j2.properties: {effect: none}
  /etc/systemd/system/kafka.service: {unit: kafka.service, comments: "#"}
__kafka_directories:
  /var/lib/holdfast/kafka/metrics: {owner: kafka, group: kafka, mode: "0755"}
  /var/lib/kafka: {owner: kafka, group: kafka, mode: "0700"}
  /var/lib/kafka/data: {owner: kafka, group: kafka, mode: "0700"}

# The server settings: defaults, then the site's settings, then the reserved settings.
__kafka_configuration: >-
  {{ __kafka_default_settings | combine(kafka_settings | holdfast.platform.unreserved('kafka_settings', __kafka_reserved_settings | combine(__kafka_tls)),
     __kafka_reserved_settings, __kafka_tls) }}
__kafka_default_settings:
  "auto.create.topics.enable": false
  "default.replication.factor": 3
  "min.insync.replicas": 2
  "unclean.leader.election.enable": false
  "offsets.topic.replication.factor": 3
  "transaction.state.log.replication.factor": 3
  "transaction.state.log.min.isr": 2
  # Otherwise a connection would outlive its password.
  "connections.max.reauth.ms": 3600000
__kafka_tls:
  "config.providers": dir
  "config.providers.dir.class": org.apache.kafka.common.config.provider.DirectoryConfigProvider
  "ssl.keystore.type": PEM
  "ssl.keystore.key": "${dir:{{ __kafka_pki }}:kafka.key}"
  "ssl.keystore.certificate.chain": "${dir:{{ __kafka_pki }}:kafka.crt}"
  "ssl.truststore.type": PEM
  "ssl.truststore.location": "{{ __kafka_roots }}"
__kafka_listeners: >-
  {%- for name in ['client', 'broker', 'controller'] if __kafka_self[name] -%}
  {{ name | upper }}://{{ __kafka_self.address }}:{{ __kafka_self[name] }}{{ '' if loop.last else ',' }}
  {%- endfor -%}
__kafka_reserved_settings:
  "node.id": "{{ __kafka_self.id }}"
  "process.roles": "{{ (['broker'] if __kafka_self.broker else []) + (['controller'] if __kafka_self.controller else []) }}"
  "broker.rack": "{{ (lookup('holdfast.platform.hosts', 'kafka') | selectattr('name', 'equalto', inventory_hostname) | first).zone }}"
  "log.dirs": /var/lib/kafka/data
  listeners: "{{ __kafka_listeners }}"
  "advertised.listeners": "{{ __kafka_listeners }}"
  "listener.security.protocol.map": CLIENT:SASL_SSL,BROKER:SSL,CONTROLLER:SSL
  "inter.broker.listener.name": BROKER
  "controller.listener.names": CONTROLLER
  "controller.quorum.bootstrap.servers": >-
    {{ __kafka_servers.values() | selectattr('controller') | holdfast.platform.endpoints(lookup('holdfast.platform.port', 'kafka', 'controller'))
       | map('regex_replace', '^https://', '') | sort }}
  # A controller becomes a voter once it has caught up. With a new disk, it replaces its old self.
  "controller.quorum.auto.join.enable": "{{ __kafka_self.controller > 0 }}"
  "sasl.enabled.mechanisms": SCRAM-SHA-512
  "listener.name.client.scram-sha-512.sasl.jaas.config": org.apache.kafka.common.security.scram.ScramLoginModule required;
  "listener.name.broker.ssl.client.auth": required
  "listener.name.controller.ssl.client.auth": required
  "ssl.principal.mapping.rules": RULE:^.*$/holdfast/
  "authorizer.class.name": org.apache.kafka.metadata.authorizer.StandardAuthorizer
  "super.users": User:holdfast
