---
# Package and unit names on the supported distributions.
__base_packages:
  - chrony
  - needrestart
  - nftables
  - openssh-server
  - openssl
  - sudo
  - unattended-upgrades
__base_units:
  - systemd-journald.service
  - nftables.service
  - ssh.service
  - chrony.service
  - apt-daily-upgrade.timer

# File attributes and the unit that each file affects. The bundle itself reloads sshd and the firewall before it confirms.
__base_files:
  /etc/apt/sources.list.d/holdfast.sources: {when: "{{ base_repositories | length > 0 }}"}
  /etc/sudoers.d/10-holdfast: {mode: "0440"}
  /etc/nftables.conf: {mode: "0755"}
  /etc/sysctl.d/60-holdfast.conf: {unit: systemd-sysctl.service, effect: restart}
  /etc/systemd/journald.conf.d/10-holdfast.conf: {unit: systemd-journald.service, effect: restart}
  /etc/chrony/chrony.conf: {unit: chrony.service, effect: restart}
  /etc/default/chrony: {unit: chrony.service, effect: restart}
  /etc/systemd/system/chrony.service.d/*: {unit: chrony.service, effect: restart, when: "{{ not base_time_own_clock | bool }}"}
  /etc/audit/rules.d/60-holdfast.rules: {mode: "0640", unit: auditd.service, effect: restart, when: "{{ base_audit | bool }}"}

# With socket activation, Ubuntu's default, systemd owns the ports and reads them at a daemon-reload. Open sessions survive both ways.
__base_reload_sshd: >-
  if systemctl --quiet is-enabled ssh.socket; then
  systemctl daemon-reload; systemctl stop ssh.socket ssh.service; systemctl start ssh.socket ssh.service;
  else systemctl reload-or-restart ssh.service; fi

# In check mode, chrony may not be installed yet.
__base_chrony_version: "{{ __base_installed.versions.chrony | default('4.6') | regex_search('[0-9]+[.][0-9]+') }}"

# Users with authorized keys: the administrators, and the deploy user with the site's deploy key.
__base_keys: "{{ base_users | combine(__base_deploy if base_deploy_user | length > 0 else {}) }}"
__base_deploy: >-
  {{ {base_deploy_user: {'keys': [(base_users[base_deploy_user] | default({})).get('keys', [])] | flatten
                                 + lookup('holdfast.platform.public_keys', 'base/deploy_key')}} }}

# The login user of this run, before sudo. Empty if the run does not use SSH.
__base_login: "{{ ansible_user | default(__base_login_result.stdout | default(''), true) }}"

# The sshd ports. During a port change, 22 stays open until the run itself connects through the new port (ansible_port).
__base_ssh_port: "{{ lookup('holdfast.platform.port', 'base', 'ssh') }}"
__base_ssh_ports: "{{ [__base_ssh_port | int, 22] | unique if ansible_port | default(22) | int == 22 else [__base_ssh_port | int] }}"
__base_ssh_flows: >-
  {{ [{'port': 22, 'protocol': 'tcp', 'sources': lookup('holdfast.platform.sources', 'base', 'ssh')}]
  if __base_ssh_ports | length > 1 else [] }}

# Users are never removed from this group. sshd uses it to recognize former administrators.
__base_administrators: holdfast-administrators

__base_validate:
  - [/usr/sbin/sshd, -t]
  # With each installed implementation. Errors in other sudoers files are not caused by this role.
  - [/bin/sh, -ec, 'for visudo in /usr/sbin/visudo /usr/bin/visudo-rs; do if [ -x $visudo ]; then $visudo -c -f /etc/sudoers.d/10-holdfast; fi; done']
  - [/usr/sbin/nft, -c, -f, /etc/nftables.conf]
  - [/usr/bin/systemd-analyze, timespan, "{{ base_journal_time | string }}"]  # journald would ignore an invalid value

# The short host name: the inventory name without its domain, or 10-0-1-11 if the inventory name is an address.
__base_name: "{{ inventory_hostname | regex_replace(*__base_short_name) | replace('.', '-') }}"
__base_short_name: ['^(?![0-9.]+$)([^.]+)\..*$', '\1']
# The site's hosts in /etc/hosts.
__base_hosts_lines: |-
  {% for host in lookup('holdfast.platform.hosts', 'site') %}
  {{ host.address }} {{ [host.fqdn, host.name | regex_replace(*__base_short_name) | replace('.', '-')] | unique | join(' ') }}
  {% endfor %}
# The current host name, as collected at the start of a site deployment. This saves a module call.
__base_current_name: "{{ (site_assessment | default({})).name | default('') }}"

# The checks that `verify` runs on a host.
__base_checks:
  - {argv: [hostname], expect: "^{{ __base_name }}$", failure_message: the host name is not the expected one}
  - {argv: [/usr/sbin/sshd, -T], expect: "(?i)^passwordauthentication no$", failure_message: sshd accepts passwords}
  - argv: [/usr/sbin/sshd, -T]
    expect: "(?i)^permitrootlogin {{ {'prohibit-password': '(without|prohibit)-password'}[base_ssh_root] | default('no') }}$"
    failure_message: the sshd root login setting differs from base_ssh_root
  - argv: [chronyc, -n, tracking]
    expect: "^Leap status +: {{ base_time_servers | holdfast.platform.listed | ternary('Normal', '') }}"
    failure_message: chrony is not synchronized with a time server
  - argv: [getent, hosts, "{{ __base_last_host.fqdn }}"]
    expect: "^{{ __base_last_host.address | regex_escape }}\\s"
    failure_message: the name of a site host does not resolve on this host
__base_firewall_checks:
  - argv: [/usr/sbin/nft, list, chain, inet, holdfast, input]
    expect: policy drop;
    failure_message: the firewall does not drop undeclared traffic
__base_last_host: "{{ lookup('holdfast.platform.hosts', 'site') | last }}"

# The base role's own secrets whose rotation is in the current phase.
__base_rotating_own: "{{ lookup('holdfast.platform.rotating', 'base', base_rotation_phase) }}"

# The site's CA secrets whose rotation is in the current phase.
__base_rotating: "{{ lookup('holdfast.platform.rotating', 'pki', base_rotation_phase) }}"
