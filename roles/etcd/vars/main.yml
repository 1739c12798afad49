---
# Package and unit names on the supported distributions.
__etcd_packages: [etcd-server, etcd-client, restic, openssh-client]
__etcd_minimum: [{service: etcd, versions: {etcd-server: "3.5"}}]
__etcd_unit: etcd.service

# Not the package's default directory, so that data created during installation is never mistaken for a member's.
__etcd_data: /var/lib/etcd/holdfast
# systemd also reads this file for commands that run as root, so the service must not be able to write it.
__etcd_first_start: /var/lib/holdfast/etcd/first-start.env
__etcd_pki: /etc/holdfast/pki/etcd
__etcd_backup: /etc/holdfast/backup/etcd
__etcd_backup_timer: holdfast-backup-etcd.timer
__etcd_maintenance_timer: holdfast-maintain-etcd.timer
__etcd_scripts: /usr/local/lib/holdfast/etcd
__etcd_sources: "{{ role_path }}/../../plugins/module_utils"
__etcd_interpreter: "#!/usr/bin/python3\n"

__etcd_backups: "{{ etcd_backup_repositories | length > 0 }}"
__etcd_units: "{{ [__etcd_unit, __etcd_maintenance_timer] + ([__etcd_backup_timer] if __etcd_backups else []) }}"

# The unit that runs each package. Packages that belong to no service (ssh) get the distribution's own updates.
__etcd_package_units: >-
  {{ {'etcd-server': __etcd_unit, 'etcd-client': __etcd_maintenance_timer} | combine({'restic': __etcd_backup_timer} if __etcd_backups else {}) }}

# Files with non-default settings. The scripts are the collection's own code, so the tested code is what runs.
__etcd_files: "{{ __etcd_own_files | combine(__etcd_backup_declared | holdfast.platform.backup_files) }}"
__etcd_own_files:
  /etc/default/etcd: {comments: "#"}
  /etc/holdfast/etcd/drain.nft: {unit: null, effect: none}
  /etc/holdfast/etcd/etcdctl.env: {mode: "0600", unit: null, effect: none}
  /etc/holdfast/etcd/token.key: {mode: "0600", owner: etcd, group: etcd}
  # Takes effect at the next start, and does not justify a restart.
  /etc/systemd/system/etcd.service.d/10-holdfast.conf: {effect: none}
  /etc/systemd/system/holdfast-maintain-etcd.*: {unit: "{{ __etcd_maintenance_timer }}", effect: restart}
  /usr/local/lib/holdfast/etcd/maintain:
    {mode: "0755", unit: null, effect: none, content: "{{ __etcd_interpreter ~ lookup('ansible.builtin.file', __etcd_sources ~ '/_etcd/maintenance.py') }}\n"}
  /usr/local/lib/holdfast/etcd/snapshot:
    {mode: "0755", unit: null, effect: none, content: "{{ __etcd_interpreter ~ lookup('ansible.builtin.file', __etcd_sources ~ '/_etcd/snapshot.py') }}\n"}

# This host, and the cluster's connection settings.
__etcd_self: "{{ etcd_members | selectattr('name', 'equalto', inventory_hostname) | first }}"
__etcd_peer_url: "https://{{ __etcd_self.address }}:{{ etcd_peer_port }}"

# Members that have data or are not part of this run. In check mode, a new host has no certificate to query them, and is assumed to join them.
__etcd_nonempty_or_absent: >-
  {{ etcd_members | map(attribute='name') | difference(ansible_play_hosts | map('extract', hostvars)
  | selectattr('__etcd_member.standing', 'defined') | selectattr('__etcd_member.standing', 'equalto', 'unformed')
  | map(attribute='inventory_hostname')) }}
__etcd_joins: "{{ __etcd_member.standing != 'unformed' or (not __etcd_member.asked and __etcd_nonempty_or_absent | length > 0) }}"

__etcd_login:
  ca: "{{ __etcd_pki }}/ca.crt"
  certificate: "{{ __etcd_pki }}/etcd.crt"
  key: "{{ __etcd_pki }}/etcd.key"
  user: "{{ etcd_root_user }}"
  password: "{{ etcd_root_password }}"
__etcd_endpoints: "{{ etcd_members | holdfast.platform.endpoints(etcd_client_port) }}"
__etcd_access: "{{ __etcd_login | combine({'endpoints': __etcd_endpoints}) }}"

# The two administrator accounts. Outside of a rotation, only one can log in.
__etcd_administrators: >-
  {{ (lookup('holdfast.platform.user', 'etcd/root', 'root', all=true) | rejectattr('name', 'equalto', etcd_root_user)
      + [{'name': etcd_root_user, 'password': etcd_root_password}]) | sort(attribute='name') }}

# The secrets of the cluster and its clients that are in the current rotation phase.
__etcd_rotating: "{{ lookup('holdfast.platform.rotating', 'etcd', etcd_rotation_phase) }}"
__etcd_logins:
  - {secret: etcd/root, user: root, own: true, login: "{{ __etcd_login_at | combine({'kind': 'etcd'}) }}"}
  - {secret: etcd/token, user: root, own: true, login: "{{ __etcd_login_at | combine({'kind': 'etcd_token'}) }}"}
__etcd_login_at: >-
  {{ __etcd_login | combine({'hosts': __etcd_endpoints}) | dict2items | rejectattr('key', 'in', ['user', 'password']) | items2dict }}

# The guard for stopping members. The cluster lock is stored in the cluster itself.
__etcd_guard:
  kind: etcd
  name: "{{ inventory_hostname }}"
  controller: "{{ lookup('holdfast.platform.controller') }}"
  members: "{{ dict(etcd_members | map(attribute='name') | zip(__etcd_endpoints)) }}"
  access: "{{ __etcd_login }}"
  lock: "{{ __etcd_access | combine({'prefix': '/holdfast/etcd/guard/'}) }}"

# The member's URL for local clients, which also works while it is closed to remote ones.
__etcd_local_url: "https://127.0.0.1:{{ etcd_client_port }}"

# etcdctl connection settings, for script environments and root-only files.
__etcd_ctl:
  ETCDCTL_ENDPOINTS: "{{ __etcd_local_url }}"
  ETCDCTL_COMMAND_TIMEOUT: 120s
  ETCDCTL_DIAL_TIMEOUT: 60s            # includes the login, which takes seconds on a busy host
  ETCDCTL_CACERT: "{{ __etcd_login.ca }}"
  ETCDCTL_CERT: "{{ __etcd_login.certificate }}"
  ETCDCTL_KEY: "{{ __etcd_login.key }}"
  ETCDCTL_USER: "{{ etcd_root_user }}:{{ etcd_root_password }}"

# The backup definition: source, method and repositories.
__etcd_backup_declared:
  service: etcd
  title: etcd
  cluster: "{{ etcd_cluster_name }}"
  after: etcd.service
  produce: ["{{ __etcd_scripts }}/snapshot"]
  environment: "{{ __etcd_ctl }}"
  repositories: "{{ etcd_backup_repositories }}"
  passphrase: "{{ etcd_backup_passphrase }}"
  ssh_key: "{{ etcd_backup_ssh_key }}"
  calendar: "{{ etcd_backup_calendar }}"
  keep: "{{ etcd_backup_keep | holdfast.platform.typed('etcd_backup_keep') }}"

# Whether files change in this phase: certificates and trusted roots (for a rotation of the site CA, or all that are due), backup store keys, or the
# token key.
__etcd_rotation_changes_files: >-
  {{ (etcd_rotation_phase in ['added', 'switched', 'retired']
       and (lookup('holdfast.platform.rotating', 'pki', etcd_rotation_phase)
            + lookup('holdfast.platform.backup_rotation', etcd_rotation_phase, 'etcd').secrets) | length > 0)
  or (etcd_rotation_phase == 'switched' and 'etcd/token' in __etcd_rotating)
  or (etcd_rotation_phase == 'added' and etcd_rotation_due | bool) }}
