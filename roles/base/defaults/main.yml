---
# Names
# -----
# Domain of the hosts. A site file sets it for the whole site.
base_domain: "{{ site_domain | default('internal') }}"

# Further lines of /etc/hosts, an address and its names each. The hosts of the site are there by themselves, and so are the names under
# which the catalogue's certificates let a service be called.
base_hosts: {}

# Package repositories
# --------------------
# Repositories beside the distribution's own, by name, with `uris`, `suites`, `components` and `key` each. The key is the repository's
# armored public key, or the path of a keyring on the host. Vendors' repositories, or a site's mirror of them.
base_repositories: {}

# Users
# -----
# People who administer the hosts: a name with `keys` (SSH public keys) and `sudo` (true or false, default true) each. A person who is
# taken out of the list can't log in any more, whatever keys are in the home directory; the account and its files stay.
base_users: {}

# User that the run logs in as with the site's own key, the secret base/deploy_key; and the file on the controller that holds this key, the
# one that `ansible_ssh_private_key_file` names. Empty: people manage the keys of the user of the run.
base_deploy_user: ""
base_deploy_key_file: ""

# Time
# ----
# Time servers. Empty: the host keeps the time of its hypervisor or machine.
base_time_servers: [0.debian.pool.ntp.org, 1.debian.pool.ntp.org, 2.debian.pool.ntp.org, 3.debian.pool.ntp.org]

# Whether the clock is the host's own to set. A container's is its machine's: the time daemon then only watches it.
base_time_own_clock: true

# Kernel
# ------
# Settings of the host's network stack (net.*).
base_sysctl_network:
  net.core.somaxconn: 4096
  # By `*`: interfaces that have an address already don't follow `default`.
  net.ipv4.conf.*.accept_redirects: 0
  net.ipv4.conf.all.accept_source_route: 0
  net.ipv4.conf.all.log_martians: 1
  net.ipv4.conf.*.secure_redirects: 0
  # A sender has to be reachable, by whichever way. From the next boot on, and not by `*`: network plugins have their own for their interfaces.
  net.ipv4.conf.default.rp_filter: 2
  net.ipv4.conf.*.send_redirects: 0
  net.ipv4.icmp_echo_ignore_broadcasts: 1
  net.ipv4.tcp_syncookies: 1
  net.ipv4.tcp_keepalive_time: 60
  net.ipv4.tcp_keepalive_intvl: 10
  net.ipv4.tcp_keepalive_probes: 6
  # Whom nobody hears any more is given up after 13 s, not after minutes. Elasticsearch's documentation wants it, and all clusters gain by it.
  net.ipv4.tcp_retries2: 5
  net.ipv6.conf.*.accept_redirects: 0

# Settings that belong to the whole machine (vm.*, kernel.*, fs.*). Empty where a host shares its kernel with others.
base_sysctl_machine:
  vm.swappiness: 1
  vm.max_map_count: 1048576
  kernel.dmesg_restrict: 1
  kernel.kptr_restrict: 2
  kernel.unprivileged_bpf_disabled: 1
  kernel.yama.ptrace_scope: 1
  fs.protected_fifos: 2
  fs.protected_hardlinks: 1
  fs.protected_regular: 2
  fs.protected_symlinks: 1
  fs.suid_dumpable: 0
  fs.inotify.max_user_instances: 8192

# SSH
# ---
# Whether root may log in: `no` or `prohibit-password`. The user of the run has to be somebody who may.
base_ssh_root: "no"

# Whether accounts that `base_users` does not name may log in as well: an image's own, or those of other programs. The user of the run always may.
base_ssh_others: true

# Whether others may be reached through this host: `ssh -J`, and tunnels to their ports. By default that is so for hosts that the inventory
# names as jump hosts, in `ansible_ssh_common_args` and its like.
base_ssh_forwarding: "{{ inventory_hostname in __base_jump_hosts | default([]) }}"

# Files on the controller beside those that its SSH reads, in which lines with the hosts' keys are kept up while these are rotated: one
# that a team shares, or /etc/ssh/ssh_known_hosts. They have to be there.
base_known_hosts: []

# How many keys somebody may offer at a login. An agent offers all that it has, and the right one may be the last.
base_ssh_tries: 6

# Seconds in which the controller has to get in by a fresh connection after a change of sshd or the firewall; otherwise the host goes back.
base_confirm_within: 60

# Journal
# -------
# Most disk space of the journal, and how long it is kept.
base_journal_size: 1G
base_journal_time: 1month

# Audit
# -----
# Whether auditd runs. Not in containers: the kernel has one audit socket, and it belongs to the machine.
base_audit: true

# Security updates
# ----------------
# Whether the distribution's security updates are installed every day. Services are never restarted by an update:
# the packages of clustered services are left out (the catalogue names them), everything else is only listed by needrestart.
base_updates: true

# Further packages that the updates leave out, as regular expressions.
base_updates_excluded: []

# Firewall
# --------
# Whether everything that no service declares is dropped. The rules come from the catalogue and the inventory.
base_firewall: true

# Further flows into a host: `port`, `protocol` (tcp, udp, or ip for one without ports) and `sources` (addresses or networks) each.
base_firewall_flows: []

# Certificates
# ------------
# Certificates of the site's root authority; they lie on every host as /etc/holdfast/ca.crt, for clients to verify services with. One, or
# two while the authority is rotated.
base_ca: "{{ lookup('holdfast.platform.trusted_roots') }}"

# Rotation
# --------
# Phase that the verb `rotate` carries out; playbooks/rotate.yml sets it.
base_rotation_phase: "{{ rotation_phase | default('added') }}"

# Whether the controller that is at work on one is known to be dead; `holdfast rotate SECRET -e rotate_take_over=true` sets it.
base_rotation_take_over: "{{ rotate_take_over | default(false) }}"
