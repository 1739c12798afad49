---
# Names
# -----
# DNS domain of the hosts. A site file sets it for the whole site.
base_domain: "{{ site_domain | default('internal') }}"

# Additional /etc/hosts entries, as a mapping of address to names. The site's hosts, and the service names in the catalog's certificates,
# are added automatically.
base_hosts: {}

# Package repositories
# --------------------
# Additional apt repositories by name, such as vendor repositories or the site's mirrors of them. Each has `uris`, `suites`, `components`
# and `key`. The key is the repository's ASCII-armored public key, or the path of a keyring on the host.
base_repositories: {}

# Users
# -----
# Host administrators by user name, each with `keys` (SSH public keys) and `sudo` (boolean, default true). A user who is removed from the
# list can no longer log in, regardless of the keys in the home directory. The account and its files are kept.
base_users: {}

# User that the controller logs in as with the site's deploy key, the secret base/deploy_key. Leave empty to manage that user's keys yourself.
base_deploy_user: ""
# Path on the controller for the private key of `base_deploy_user`, the same as `ansible_ssh_private_key_file`.
base_deploy_key_file: ""

# Time
# ----
# NTP servers. If empty, the host uses the time of its hypervisor or hardware clock.
base_time_servers: [0.debian.pool.ntp.org, 1.debian.pool.ntp.org, 2.debian.pool.ntp.org, 3.debian.pool.ntp.org]

# Whether the host can set its own clock. Disable this in containers, which share the machine's clock; chrony then only monitors it.
base_time_own_clock: true

# Kernel
# ------
# Network sysctl settings (net.*).
base_sysctl_network:
  net.core.somaxconn: 4096
  # Use `*`, because interfaces that already have an address do not follow `default`.
  net.ipv4.conf.*.accept_redirects: 0
  net.ipv4.conf.all.accept_source_route: 0
  net.ipv4.conf.all.log_martians: 1
  net.ipv4.conf.*.secure_redirects: 0
  # Loose mode: the source must be reachable by any route. Applies from the next boot. No `*`, because CNI plugins configure their own interfaces.
  net.ipv4.conf.default.rp_filter: 2
  net.ipv4.conf.*.send_redirects: 0
  net.ipv4.icmp_echo_ignore_broadcasts: 1
  net.ipv4.tcp_syncookies: 1
  net.ipv4.tcp_keepalive_time: 60
  net.ipv4.tcp_keepalive_intvl: 10
  net.ipv4.tcp_keepalive_probes: 6
  # Drop connections to an unresponsive peer after 13 s instead of minutes. Elasticsearch recommends this, and all clusters benefit.
  net.ipv4.tcp_retries2: 5
  net.ipv6.conf.*.accept_redirects: 0

# Machine-wide sysctl settings (vm.*, kernel.*, fs.*). Leave empty on hosts that share a kernel.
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
# Whether root can log in over SSH: `no` or `prohibit-password` (keys only). A run that logs in as root requires `prohibit-password`.
base_ssh_root: "no"

# Whether accounts that are not in `base_users`, such as image or application accounts, can also log in. The run's login user always can.
base_ssh_others: true

# Whether to allow SSH forwarding (`ssh -J` and tunnels) through this host. Enabled by default on hosts that the inventory uses as jump
# hosts, in `ansible_ssh_common_args` or a similar variable.
base_ssh_forwarding: "{{ inventory_hostname in __base_jump_hosts | default([]) }}"

# Additional known_hosts files on the controller to update when host keys are rotated, such as a shared team file or
# /etc/ssh/ssh_known_hosts. The files must exist. The files that the controller's SSH client reads are always updated.
base_known_hosts: []

# Maximum number of keys that a client can offer per login. An SSH agent offers all its keys, and the right one may be the last.
base_ssh_tries: 6

# Seconds within which the controller must open a new connection after an sshd or firewall change. Otherwise the host rolls back the change.
base_confirm_within: 60

# Journal
# -------
# Maximum disk space for the journal.
base_journal_size: 1G
# Retention period of the journal.
base_journal_time: 1month

# Audit
# -----
# Whether to run auditd. Disable this in containers, because the kernel's single audit socket belongs to the machine.
base_audit: true

# Security updates
# ----------------
# Whether to install the distribution's security updates daily. Updates never restart services. The packages of clustered services, as
# listed in the catalog, are excluded. For all other packages, needrestart only lists the outdated processes.
base_updates: true

# Additional packages to exclude from automatic updates, as regular expressions.
base_updates_excluded: []

# Firewall
# --------
# Whether to drop all inbound traffic that no service declares. The rules are generated from the catalog and the inventory.
base_firewall: true

# Additional inbound flows, each with `port`, `protocol` (tcp, udp, or ip for a protocol without ports) and `sources` (addresses or networks).
base_firewall_flows: []

# Certificates
# ------------
# The site's root CA certificate, or two certificates during a CA rotation. Installed on every host as /etc/holdfast/ca.crt, so that
# clients can verify services.
base_ca: "{{ lookup('holdfast.platform.trusted_roots') }}"

# Rotation
# --------
# Phase that the `rotate` entry point runs. Set by playbooks/rotate.yml.
base_rotation_phase: "{{ rotation_phase | default('added') }}"

# Whether to break the rotation lock because the controller that holds it is known to be dead. Set by
# `holdfast rotate SECRET -e rotate_take_over=true`.
base_rotation_take_over: "{{ rotate_take_over | default(false) }}"
