---
__neo4j_packages: [default-jre-headless, restic, openssh-client]
__neo4j_pki: /etc/holdfast/pki/neo4j
__neo4j_backup: /etc/holdfast/backup/neo4j/settings.json
__neo4j_repositories: "{{ lookup('holdfast.platform.backup_repositories', 'neo4j') }}"
__neo4j_units: "{{ ['neo4j.service'] + (['holdfast-backup-neo4j.timer'] if __neo4j_repositories else []) }}"
__neo4j_as_server: [runuser, -u, neo4j, --, env, NEO4J_CONF=/etc/neo4j]
__neo4j_version: "{{ lookup('holdfast.platform.artifact', 'neo4j') }}"
__neo4j_artifact:
  names: [neo4j]
  unpack: true
  url: "{{ neo4j_mirror_url }}"
  directory: "{{ mirror_directory | default(omit) }}"
  lock: "{{ mirror_lock | default(omit) }}"

__neo4j_hosts: "{{ lookup('holdfast.platform.hosts', 'neo4j') }}"
__neo4j_https_port: "{{ lookup('holdfast.platform.port', 'neo4j', 'https') }}"
__neo4j_ready: {url: "{{ __neo4j_hosts | holdfast.platform.endpoints(__neo4j_https_port) | first }}/", ca: "{{ __neo4j_pki }}/ca.crt"}
__neo4j_admin: {holdfast: {secret: neo4j/admin, own: true}}
__neo4j_accounts:
  url: "{{ __neo4j_ready.url }}"
  ca: "{{ __neo4j_ready.ca }}"
  administrators: "{{ lookup('holdfast.platform.accounts', 'neo4j', __neo4j_admin) }}"
  accounts: "{{ lookup('holdfast.platform.accounts', 'neo4j', neo4j_users) }}"

__neo4j_files:
  /etc/neo4j/neo4j.conf: {unit: neo4j.service, group: neo4j, mode: "0640", comments: "#"}
  # An argument file of neo4j-admin.
  /etc/neo4j/initial-password:
    {content: "-- {{ lookup('holdfast.platform.secret', 'neo4j/admin') | to_json }}\n", group: neo4j, mode: "0640", effect: none}
  /etc/systemd/system/neo4j.service: {unit: neo4j.service, comments: "#"}
  /etc/systemd/system/holdfast-neo4j-dump.service: {effect: none}
  /usr/local/lib/holdfast/neo4j/*: {mode: "0755", effect: none}
# Only root can replace the data directory.
__neo4j_directories:
  /var/lib/neo4j: {owner: root, group: neo4j, mode: "0750"}
  /var/lib/neo4j/data: {owner: neo4j, group: neo4j, mode: "0700"}
  /var/lib/neo4j/import: {owner: root, group: neo4j, mode: "0750"}
  /var/lib/neo4j/plugins: {owner: root, group: neo4j, mode: "0750"}
  /var/log/neo4j: {owner: neo4j, group: neo4j, mode: "0750"}
__neo4j_backup_declared:
  service: neo4j
  title: Neo4j
  after: neo4j.service
  produce: [/usr/local/lib/holdfast/neo4j/dump]
  repositories: "{{ __neo4j_repositories }}"
  passphrase: "{{ lookup('holdfast.platform.secret', 'neo4j/backup') }}"
  ssh_key: "{{ lookup('holdfast.platform.secret', 'neo4j/backup_ssh') }}"
  calendar: "{{ neo4j_backup_calendar }}"
  keep: "{{ neo4j_backup_keep | holdfast.platform.typed('neo4j_backup_keep') }}"

# The settings: defaults, then the site's settings, then the reserved settings.
__neo4j_configuration: >-
  {{ {'dbms.usage_report.enabled': false} | combine(neo4j_settings | holdfast.platform.unreserved('neo4j_settings', __neo4j_reserved_settings),
     __neo4j_reserved_settings) }}
__neo4j_reserved_settings:
  "server.directories.data": /var/lib/neo4j/data
  "server.directories.import": /var/lib/neo4j/import
  "server.directories.plugins": /var/lib/neo4j/plugins
  "server.directories.logs": /var/log/neo4j
  "server.directories.run": /run/neo4j
  "server.memory.heap.initial_size": "{{ neo4j_heap | holdfast.platform.typed('neo4j_heap') }}m"
  "server.memory.heap.max_size": "{{ neo4j_heap | holdfast.platform.typed('neo4j_heap') }}m"
  "server.memory.pagecache.size": "{{ neo4j_page_cache | holdfast.platform.typed('neo4j_page_cache') }}m"
  "server.default_listen_address": "{{ __neo4j_hosts[0].address }}"
  "server.default_advertised_address": "{{ __neo4j_hosts[0].address }}"
  "server.bolt.listen_address": ":{{ lookup('holdfast.platform.port', 'neo4j', 'bolt') }}"
  "server.bolt.advertised_address": ":{{ lookup('holdfast.platform.port', 'neo4j', 'bolt') }}"
  "server.bolt.tls_level": REQUIRED
  "server.https.enabled": true
  "server.https.listen_address": ":{{ __neo4j_https_port }}"
  "server.https.advertised_address": ":{{ __neo4j_https_port }}"
  "server.http.enabled": false
  "dbms.security.auth_enabled": true
  "initial.dbms.default_database": neo4j
