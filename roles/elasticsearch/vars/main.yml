---
# Names and paths of the vendor's package.
__elasticsearch_unit: elasticsearch.service
__elasticsearch_pki: /etc/elasticsearch/pki # Elasticsearch cannot read files outside its configuration directory

__elasticsearch_heap: "{{ elasticsearch_heap | holdfast.platform.typed('elasticsearch_heap') }}" # MiB
__elasticsearch_keep: "{{ elasticsearch_backup_keep | holdfast.platform.typed('elasticsearch_backup_keep') }}"
__elasticsearch_exclude: "{{ elasticsearch_backup_exclude | holdfast.platform.listed }}"
__elasticsearch_pin: "{{ elasticsearch_version | default('', true) | string }}"
__elasticsearch_repository: {package: elasticsearch, source: "{{ elasticsearch_repository | default({}, true) }}", variable: elasticsearch_repository}

# Memory and limits that the host must provide to pass Elasticsearch's bootstrap checks.
__elasticsearch_requires:
  memory: "{{ [1024, __elasticsearch_heap * 2] | max }}"
  files: "{{ elasticsearch_open_files }}"
  maps: "{{ 262144 if elasticsearch_settings['node.store.allow_mmap'] | default(true) | bool else 0 }}"

__elasticsearch_backup_timer: holdfast-backup-elasticsearch.timer
__elasticsearch_exporter: prometheus-elasticsearch-exporter.service
__elasticsearch_exported: "{{ lookup('holdfast.platform.sources', 'elasticsearch', 'metrics') | length > 0 }}"
__elasticsearch_packages: "{{ ['elasticsearch'] + (['prometheus-elasticsearch-exporter'] if __elasticsearch_exported else []) }}"
# Version 1.10 renamed an option. In check mode, the exporter may not be installed yet.
__elasticsearch_exporter_version: >-
  {{ (__elasticsearch_host.versions | default({}) | combine(__elasticsearch_installed.versions | default({})))['prometheus-elasticsearch-exporter']
  | default('1.8') | regex_search('\d+\.\d+') }}
# Prevents the package from generating its own certificates and passwords.
__elasticsearch_before_packages: {/etc/elasticsearch/elasticsearch.yml: "xpack.security.autoconfiguration.enabled: false\n"}
__elasticsearch_package_units: >-
  {{ {'elasticsearch': __elasticsearch_unit}
  | combine({'prometheus-elasticsearch-exporter': __elasticsearch_exporter} if __elasticsearch_exported else {}) }}
__elasticsearch_units: >-
  {{ [__elasticsearch_unit] + ([__elasticsearch_backup_timer] if __elasticsearch_backups else [])
  + ([__elasticsearch_exporter] if __elasticsearch_exported else []) }}

__elasticsearch_files: >-
  {{ dict(__elasticsearch_modules | product([{'template': '_module.j2', 'effect': 'none'}]))
  | combine(__elasticsearch_own_files, __elasticsearch_backup_files if __elasticsearch_backups else {}) }}
__elasticsearch_own_files:
  /etc/elasticsearch/elasticsearch.yml: {mode: "0640", group: elasticsearch}
  /etc/elasticsearch/jvm.options.d/holdfast.options: {when: "{{ __elasticsearch_heap > 0 }}"}
  /etc/elasticsearch/jvm.options.d/holdfast-truststore.options: {when: "{{ __elasticsearch_trusted | length > 0 }}"}
  # Reloaded on change, so adding or removing a member needs no restart.
  /etc/elasticsearch/unicast_hosts.txt: {effect: none}
  /etc/elasticsearch/users: {mode: "0640", group: elasticsearch, effect: none}
  /etc/elasticsearch/users_roles: {mode: "0640", group: elasticsearch, effect: none}
  /etc/elasticsearch/roles.yml: {mode: "0640", group: elasticsearch, effect: none}
  /etc/holdfast/elasticsearch/exporter.env: {mode: "0600", unit: "{{ __elasticsearch_exporter }}", effect: restart, when: "{{ __elasticsearch_exported }}"}
  /etc/holdfast/elasticsearch/exporter.yml: {effect: none, when: "{{ __elasticsearch_exported }}"}
  /etc/systemd/system/prometheus-elasticsearch-exporter.service.d/*:
    {unit: "{{ __elasticsearch_exporter }}", effect: restart, comments: "#", when: "{{ __elasticsearch_exported }}"}
  # Takes effect at the next start, and does not justify a restart.
  /etc/systemd/system/elasticsearch.service.d/*: {effect: none}
  /etc/holdfast/elasticsearch/keystore.json:
    {mode: "0600", content: "{{ __elasticsearch_keystore | to_json }}", when: "{{ __elasticsearch_keystore | length > 0 }}"}
  /etc/holdfast/elasticsearch/trusted.crt: {content: "{{ __elasticsearch_trusted }}\n", when: "{{ __elasticsearch_trusted | length > 0 }}"}

# The settings, keystore entries, repositories and CAs for the off-site buckets of both sites, and for the site's object store.
__elasticsearch_s3: >-
  {{ {'offsite': lookup('holdfast.platform.offsite', 'elasticsearch') if elasticsearch_offsite | bool else {},
      'peer': __elasticsearch_peer and __elasticsearch_peer | combine({'path': '/' ~ __elasticsearch_peer.prefix ~ '/elasticsearch', 'readonly': true}),
      'object_store': __elasticsearch_object_store if elasticsearch_object_store else {}} | holdfast.platform.elasticsearch_s3 }}
__elasticsearch_peer: >-
  {{ lookup('holdfast.platform.peer', 'offsite') if site_peer is defined and elasticsearch_offsite | bool and not elasticsearch_standby_repository else {} }}
__elasticsearch_standby_repository: "{{ 'peer' if __elasticsearch_peer else elasticsearch_standby_repository }}"
__elasticsearch_s3_key: "{{ lookup('holdfast.platform.credentials', [{'secret': 'object_store/elasticsearch'}]) | first }}"
__elasticsearch_object_store:
  endpoint: "https://s3.{{ site_domain | default('internal') }}:{{ lookup('holdfast.platform.port', 'object_store', 's3') }}"
  region: us-east-1
  addressing: path
  bucket: "{{ elasticsearch_object_store }}"
  path: /elasticsearch
  access_key: "{{ __elasticsearch_s3_key.user }}"
  secret_key: "{{ __elasticsearch_s3_key.password }}"
  ca: "{{ lookup('holdfast.platform.trusted_roots') }}"
__elasticsearch_keystore: "{{ elasticsearch_keystore | combine(__elasticsearch_s3.keystore) }}"
__elasticsearch_trusted: "{{ ([elasticsearch_trusted_ca] + __elasticsearch_s3.cas) | select | map('trim') | join('\n') }}"

# Writable snapshot repositories, and the shared directories.
__elasticsearch_repositories: >-
  {{ __elasticsearch_s3.repositories | combine(elasticsearch_repositories | holdfast.platform.elasticsearch_objects('repositories')) }}
__elasticsearch_backup_repositories: >-
  {{ __elasticsearch_repositories | dict2items | rejectattr('value.type', 'equalto', 'url')
  | reject('in', __elasticsearch_repositories | dict2items | selectattr('value.settings.readonly', 'defined')
                 | selectattr('value.settings.readonly', 'in', [true, 'true']))
  | map(attribute='key') | sort }}
__elasticsearch_restore_repositories: "{{ __elasticsearch_repositories | reject('eq', __elasticsearch_standby_repository) }}"
__elasticsearch_backups: "{{ __elasticsearch_backup_repositories | length > 0 }}"
__elasticsearch_shared: >-
  {{ __elasticsearch_repositories.values() | selectattr('type', 'equalto', 'fs') | map(attribute='settings.location') | select('match', '/') | unique | sort }}
__elasticsearch_own_shared: >-
  {{ __elasticsearch_shared | reject('eq', __elasticsearch_repositories[__elasticsearch_standby_repository].settings.location | default('')) }}

# The keystore sync, the truststore and the backup timer run the collection's own module_utils, so hosts run the tested code.
__elasticsearch_libdir: /usr/local/lib/holdfast/elasticsearch
__elasticsearch_run: >-
  /usr/bin/env PYTHONPATH={{ __elasticsearch_libdir }} python3 -B -m ansible_collections.holdfast.platform.plugins.module_utils._elasticsearch
__elasticsearch_modules: >-
  {{ (['_elasticsearch/keystore', '_host/run'] + (['_elasticsearch/truststore'] if __elasticsearch_trusted else [])
      + (['_cluster/members', '_cluster/rest', '_backup/restic', '_elasticsearch/client', '_elasticsearch/snapshots'] if __elasticsearch_backups else []))
  | map('regex_replace', '^', __elasticsearch_libdir ~ '/ansible_collections/holdfast/platform/plugins/module_utils/')
  | map('regex_replace', '$', '.py') }}
__elasticsearch_backup_files: >-
  {{ {'/etc/holdfast/elasticsearch/copies.json': {'mode': '0600', 'effect': 'none'}}
  | combine(__elasticsearch_backup_declared | holdfast.platform.backup_files) }}
__elasticsearch_backup_declared:
  service: elasticsearch
  title: Elasticsearch
  after: "{{ __elasticsearch_unit }}"
  calendar: "{{ elasticsearch_backup_calendar }}"
  program: "{{ __elasticsearch_run }}.snapshots /etc/holdfast/elasticsearch/copies.json"

__elasticsearch_names: "{{ elasticsearch_members | map(attribute='name') }}"
__elasticsearch_self: "{{ elasticsearch_members | selectattr('name', 'equalto', inventory_hostname) | first }}"
__elasticsearch_urls: >-
  {{ dict(elasticsearch_members | map(attribute='name') | zip(elasticsearch_members | holdfast.platform.endpoints(elasticsearch_http_port))) }}
__elasticsearch_zones: "{{ elasticsearch_members | map(attribute='zone') | unique | sort }}"

# Master-eligible members. A host that does not set elasticsearch_node_roles has the default roles, which include master.
__elasticsearch_own_roles: "{{ lookup('holdfast.platform.of_hosts', *__elasticsearch_names, variable='elasticsearch_node_roles') }}"
__elasticsearch_masters: >-
  {{ __elasticsearch_names | difference(__elasticsearch_own_roles | dict2items | rejectattr('value', 'contains', 'master') | map(attribute='key')) }}

# Default settings, the inventory's overrides, and reserved settings that cannot be overridden.
__elasticsearch_settings: >-
  {{ __elasticsearch_defaults | combine(
    {'path.repo': __elasticsearch_shared} if __elasticsearch_shared else {},
    __elasticsearch_s3.settings,
    elasticsearch_settings | holdfast.platform.unreserved('elasticsearch_settings', __elasticsearch_reserved), __elasticsearch_reserved) }}
# Detect a partitioned node within seconds instead of the default 33: first the followers detect the lost master, then the new master detects the old
# one. A node that loses a master that the others still reach keeps following it.
__elasticsearch_defaults:
  cluster.fault_detection.leader_check.timeout: 2s
  cluster.fault_detection.leader_check.retry_count: 2
  cluster.fault_detection.follower_check.timeout: 3s
  cluster.fault_detection.follower_check.retry_count: 2
__elasticsearch_reserved: >-
  {{ {'cluster.name': elasticsearch_cluster_name,
      'discovery.seed_providers': 'file', 'discovery.initial_state_timeout': '3s',
      'node.name': inventory_hostname, 'node.attr.zone': __elasticsearch_self.zone, 'node.roles': elasticsearch_node_roles | holdfast.platform.listed,
      'network.host': __elasticsearch_self.address, 'http.port': elasticsearch_http_port | int, 'transport.port': elasticsearch_transport_port | int,
      'path.data': '/var/lib/elasticsearch', 'path.logs': '/var/log/elasticsearch',
      'xpack.security.enabled': true, 'xpack.security.autoconfiguration.enabled': false}
  | combine(__elasticsearch_tls) }}
__elasticsearch_tls:
  xpack.security.transport.ssl.enabled: true
  xpack.security.transport.ssl.certificate: "{{ __elasticsearch_pki }}/elasticsearch.crt"
  xpack.security.transport.ssl.key: "{{ __elasticsearch_pki }}/elasticsearch.key"
  xpack.security.transport.ssl.certificate_authorities: "{{ __elasticsearch_pki }}/ca.crt"
  xpack.security.transport.ssl.verification_mode: full
  xpack.security.transport.ssl.client_authentication: required
  xpack.security.http.ssl.enabled: true
  xpack.security.http.ssl.certificate: "{{ __elasticsearch_pki }}/elasticsearch.crt"
  xpack.security.http.ssl.key: "{{ __elasticsearch_pki }}/elasticsearch.key"

# Internal users for administration, snapshots and metrics. Both users of a pair exist during a rotation.
__elasticsearch_own_users:
  superuser: "{{ lookup('holdfast.platform.user', 'elasticsearch/admin', 'holdfast', all=true) | selectattr('password', 'defined') }}"
  holdfast_copies: "{{ lookup('holdfast.platform.user', 'elasticsearch/copies', 'holdfast-copies', all=true) | selectattr('password', 'defined') }}"
  holdfast_metrics: "{{ lookup('holdfast.platform.user', 'elasticsearch/metrics', 'holdfast-metrics', all=true) | selectattr('password', 'defined') }}"

# The secrets in the current rotation phase, and the internal credentials.
__elasticsearch_rotating: "{{ lookup('holdfast.platform.rotating', 'elasticsearch', elasticsearch_rotation_phase) }}"
__elasticsearch_own_credentials:
  - {secret: elasticsearch/admin, user: holdfast, own: true}
  - {secret: elasticsearch/copies, user: holdfast-copies, own: true}
  - {secret: elasticsearch/metrics, user: holdfast-metrics, own: true}

# Whether certificates and trusted CAs change in this phase, because the site's CA is rotating or certificates are due.
__elasticsearch_renew_certificates: >-
  {{ (elasticsearch_rotation_phase in ['added', 'switched', 'retired']
      and lookup('holdfast.platform.rotating', 'pki', elasticsearch_rotation_phase) | length > 0)
  or (elasticsearch_rotation_phase == 'added' and elasticsearch_rotation_due | bool) }}
__elasticsearch_renew_s3_key: >-
  {{ elasticsearch_object_store is truthy and elasticsearch_rotation_phase == 'switched'
  and 'object_store/elasticsearch' in lookup('holdfast.platform.rotating', 'object_store', 'switched') }}

# Connection options for every module of this role.
__elasticsearch_access:
  members: "{{ __elasticsearch_urls }}"
  ca: "{{ __elasticsearch_pki }}/ca.crt"
  user: "{{ elasticsearch_admin_user }}"
  password: "{{ elasticsearch_admin_password }}"

# Allocate the copies of a shard to different zones. After a zone failure, each other zone still holds at most ceil(copies / zones).
__elasticsearch_awareness: >-
  {{ {'cluster.routing.allocation.awareness.attributes': 'zone',
      'cluster.routing.allocation.awareness.force.zone.values': __elasticsearch_zones | join(',')} if __elasticsearch_zones | length > 1 else {} }}
__elasticsearch_objects:
  settings: >-
    {{ elasticsearch_cluster_settings | holdfast.platform.elasticsearch_objects('settings')
    | holdfast.platform.unreserved('elasticsearch_cluster_settings', __elasticsearch_awareness | combine({'cluster.routing.allocation.enable': 'all'}))
    | combine(__elasticsearch_awareness) }}
  repositories: "{{ __elasticsearch_repositories }}"
  snapshot_lifecycles: "{{ elasticsearch_snapshot_lifecycles | holdfast.platform.elasticsearch_objects('snapshot_lifecycles') }}"
  lifecycles: >-
    {{ elasticsearch_lifecycles | holdfast.platform.elasticsearch_objects('lifecycles',
       query('holdfast.platform.documents', elasticsearch_lifecycle_files | holdfast.platform.listed, variable='elasticsearch_lifecycle_files')) }}
  pipelines: >-
    {{ elasticsearch_pipelines | holdfast.platform.elasticsearch_objects('pipelines',
       query('holdfast.platform.documents', elasticsearch_pipeline_files | holdfast.platform.listed, variable='elasticsearch_pipeline_files')) }}
  component_templates: >-
    {{ elasticsearch_component_templates | holdfast.platform.elasticsearch_objects('component_templates',
       query('holdfast.platform.documents', elasticsearch_component_template_files | holdfast.platform.listed,
             variable='elasticsearch_component_template_files')) }}
  index_templates: >-
    {{ elasticsearch_index_templates | holdfast.platform.elasticsearch_objects('index_templates',
       query('holdfast.platform.documents', elasticsearch_index_template_files | holdfast.platform.listed, variable='elasticsearch_index_template_files')) }}
  roles: "{{ elasticsearch_roles | holdfast.platform.elasticsearch_objects('roles') }}"
  role_mappings: "{{ elasticsearch_role_mappings | holdfast.platform.elasticsearch_objects('role_mappings') }}"
__elasticsearch_state: >-
  {{ __elasticsearch_access | combine(__elasticsearch_objects, {'users': lookup('holdfast.platform.accounts', 'elasticsearch', elasticsearch_users)}) }}

__elasticsearch_draining: "{{ lookup('holdfast.platform.accounts', 'elasticsearch', elasticsearch_users, drained=true) }}"
# The hosts and process names of the services that log in with their own user.
__elasticsearch_own_clients: >-
  {{ lookup('holdfast.platform.hosts', 'collector') + lookup('holdfast.platform.hosts', 'grafana') + lookup('holdfast.platform.hosts', 'jaeger') }}
__elasticsearch_own_processes: otelcol-contrib|grafana|jaeger

__elasticsearch_snapshot_args: >-
  {{ __elasticsearch_access
     | combine({'repositories': __elasticsearch_backup_repositories, 'keep': __elasticsearch_keep, 'exclude': __elasticsearch_exclude}) }}

# A member responds even before it has a master. A later task checks whether a cluster exists.
__elasticsearch_ready:
  url: "{{ __elasticsearch_urls[inventory_hostname] }}/_cluster/health?local=true"
  ca: "{{ __elasticsearch_pki }}/ca.crt"
  user: "{{ elasticsearch_admin_user }}"
  password: "{{ elasticsearch_admin_password }}"
  statuses: [200, 503]

# The restart guard queries the members and takes the cluster's lock in etcd.
__elasticsearch_certificate:
  ca: "{{ __elasticsearch_pki }}/ca.crt"
  certificate: "{{ __elasticsearch_pki }}/elasticsearch.crt"
  key: "{{ __elasticsearch_pki }}/elasticsearch.key"
__elasticsearch_guard:
  kind: elasticsearch
  name: "{{ inventory_hostname }}"
  controller: "{{ lookup('holdfast.platform.controller') }}"
  members: "{{ __elasticsearch_urls }}"
  access: "{{ __elasticsearch_certificate | combine({'user': elasticsearch_admin_user, 'password': elasticsearch_admin_password}) }}"
  lock: >-
    {{ __elasticsearch_certificate | combine({'endpoints': elasticsearch_etcd_endpoints | holdfast.platform.listed, 'user': elasticsearch_etcd_user,
       'password': elasticsearch_etcd_password, 'prefix': elasticsearch_etcd_prefix ~ 'guard/' ~ elasticsearch_group ~ '/'}) }}
