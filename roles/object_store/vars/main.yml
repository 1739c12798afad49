---
__object_store_packages: [curl]
__object_store_servers: [seaweedfs-master.service, seaweedfs-volume.service, seaweedfs-filer.service]
__object_store_units: "{{ __object_store_servers + ['holdfast-object-store-repair.timer', 'holdfast-object-store-lifecycle.timer'] }}"
__object_store_data: /var/lib/seaweedfs
__object_store_tls:
  ca: /etc/holdfast/pki/object_store/ca.crt
  certificate: /etc/holdfast/pki/object_store/seaweedfs.crt
  key: /etc/holdfast/pki/object_store/seaweedfs.key

__object_store_files:
  /etc/seaweedfs/security.toml: {effect: none}      # has only paths; takes effect at the next start
  /etc/seaweedfs/master.toml: {unit: seaweedfs-master.service, comments: "#"}
  /etc/seaweedfs/filer.toml: {unit: seaweedfs-filer.service, group: seaweedfs, mode: "0640"}
  /etc/seaweedfs/s3.json: {unit: seaweedfs-filer.service, effect: reload, group: seaweedfs, mode: "0640"}
  /etc/systemd/system/seaweedfs-master.service: {unit: seaweedfs-master.service, comments: "#"}
  /etc/systemd/system/seaweedfs-volume.service: {unit: seaweedfs-volume.service, comments: "#"}
  /etc/systemd/system/seaweedfs-filer.service: {unit: seaweedfs-filer.service, comments: "#"}
  /etc/systemd/system/holdfast-object-store-*: {effect: none}
__object_store_directory: {owner: seaweedfs, group: seaweedfs, mode: "0700"}
__object_store_directories:
  /var/lib/seaweedfs: "{{ __object_store_directory }}"
  /var/lib/seaweedfs/master: "{{ __object_store_directory }}"
  /var/lib/seaweedfs/volume: "{{ __object_store_directory }}"

# This host, and the connection to the cluster.
__object_store_self: "{{ object_store_members | selectattr('name', 'equalto', inventory_hostname) | first }}"
__object_store_names: "{{ object_store_members | map(attribute='name') }}"
__object_store_master_port: "{{ lookup('holdfast.platform.port', 'object_store', 'master') }}"
__object_store_ports:
  volume: "{{ lookup('holdfast.platform.port', 'object_store', 'volume') }}"
  filer: "{{ lookup('holdfast.platform.port', 'object_store', 'filer') }}"
  s3: "{{ object_store_port }}"
__object_store_urls: "{{ dict(__object_store_names | zip(object_store_members | holdfast.platform.endpoints(__object_store_master_port))) }}"
__object_store_masters: "{{ __object_store_urls.values() | map('regex_replace', '^https://', '') | sort | join(',') }}"
__object_store_access: "{{ __object_store_tls | combine({'members': __object_store_urls, 'ports': __object_store_ports}) }}"
__object_store_guard: >-
  {{ lookup('holdfast.platform.guard', 'object_store')
     | combine({'kind': 'object_store', 'members': __object_store_urls, 'servers': __object_store_ports}) }}

# The site's own, and those that applications ask for.
__object_store_site:
  object_store_buckets: "{{ lookup('holdfast.platform.provided', 'object_store_buckets', object_store_buckets) }}"
  object_store_policies: "{{ lookup('holdfast.platform.provided', 'object_store_policies', object_store_policies) }}"
  object_store_users: "{{ lookup('holdfast.platform.provided', 'object_store_users', object_store_users) }}"

# Holdfast's own access key, and the keys of all users.
__object_store_own_credentials: [{secret: object_store/admin, user: holdfast, own: true}]
__object_store_admin: "{{ lookup('holdfast.platform.credentials', __object_store_own_credentials) | first }}"
__object_store_admin_access: "{{ __object_store_access | combine({'access_key': __object_store_admin.user, 'secret_key': __object_store_admin.password}) }}"
__object_store_users: "{{ {'holdfast': {'secret': 'object_store/admin', 'own': true}} | combine(__object_store_site.object_store_users) }}"
__object_store_problems: "{{ __object_store_site | holdfast.platform.object_store_problems(members=object_store_members) }}"

# The filers try the PostgreSQL hosts in order. Those of their own zone come first, so that the loss of another zone delays no connection.
__object_store_postgresql: "{{ lookup('holdfast.platform.hosts', 'postgresql') }}"
__object_store_database_hosts: >-
  {{ (__object_store_postgresql | selectattr('zone', 'equalto', __object_store_self.zone)
      + __object_store_postgresql | rejectattr('zone', 'equalto', __object_store_self.zone)) | map(attribute='address') }}
__object_store_database_logins:
  - secret: object_store/database
    user: object_store_app
    login:
      kind: postgresql
      name: "postgresql.{{ site_domain | default('internal') }}"
      hosts: "{{ __object_store_database_hosts }}"
      port: "{{ lookup('holdfast.platform.port', 'postgresql', 'leader') }}"
      ca: "{{ __object_store_tls.ca }}"
      database: object_store

__object_store_rotating: "{{ lookup('holdfast.platform.rotating', 'object_store', object_store_rotation_phase) }}"
