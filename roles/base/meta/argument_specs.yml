---
argument_specs:
  main:
    short_description: Apply the base configuration to a host
    description: The variables in defaults/main.yml, with their types.
    options:
      base_domain:
        description: DNS domain of the hosts. A site file sets it for the whole site.
        type: str
        default: site_domain | default('internal')
      base_hosts:
        description: Additional /etc/hosts entries, as a mapping of address to names. The site's hosts, and the service names in
          the catalog's certificates, are added automatically.
        type: dict
        default: {}
      base_repositories:
        description: Additional apt repositories by name, such as vendor repositories or the site's mirrors of them. Each has uris,
          suites, components and key. The key is the repository's ASCII-armored public key, or the path of a keyring on the host.
        type: dict
        default: {}
      base_users:
        description: Host administrators by user name, each with keys (SSH public keys) and sudo (boolean, default true). A user
          who is removed from the list can no longer log in, regardless of the keys in the home directory. The account and its
          files are kept.
        type: dict
        no_log: false
        default: {}
      base_deploy_user:
        description: User that the controller logs in as with the site's deploy key, the secret base/deploy_key. Leave empty to
          manage that user's keys yourself.
        type: str
        default: ''
      base_deploy_key_file:
        description: Path on the controller for the private key of base_deploy_user, the same as ansible_ssh_private_key_file.
        type: path
        no_log: false
        default: ''
      base_time_servers:
        description: NTP servers. If empty, the host uses the time of its hypervisor or hardware clock.
        type: list
        elements: str
        default:
          - 0.debian.pool.ntp.org
          - 1.debian.pool.ntp.org
          - 2.debian.pool.ntp.org
          - 3.debian.pool.ntp.org
      base_time_own_clock:
        description: Whether the host can set its own clock. Disable this in containers, which share the machine's clock; chrony
          then only monitors it.
        type: bool
        default: true
      base_sysctl_network:
        description: Network sysctl settings (net.*).
        type: dict
        default:
          net.core.somaxconn: 4096
          net.ipv4.conf.*.accept_redirects: 0
          net.ipv4.conf.all.accept_source_route: 0
          net.ipv4.conf.all.log_martians: 1
          net.ipv4.conf.*.secure_redirects: 0
          net.ipv4.conf.default.rp_filter: 2
          net.ipv4.conf.*.send_redirects: 0
          net.ipv4.icmp_echo_ignore_broadcasts: 1
          net.ipv4.tcp_syncookies: 1
          net.ipv4.tcp_keepalive_time: 60
          net.ipv4.tcp_keepalive_intvl: 10
          net.ipv4.tcp_keepalive_probes: 6
          net.ipv4.tcp_retries2: 5
          net.ipv6.conf.*.accept_redirects: 0
      base_sysctl_machine:
        description: Machine-wide sysctl settings (vm.*, kernel.*, fs.*). Leave empty on hosts that share a kernel.
        type: dict
        default:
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
      base_ssh_root:
        description: 'Whether root can log in over SSH: no or prohibit-password (keys only). A run that logs in as root requires
          prohibit-password.'
        type: str
        choices:
          - 'no'
          - prohibit-password
        default: 'no'
      base_ssh_others:
        description: Whether accounts that are not in base_users, such as image or application accounts, can also log in. The run's
          login user always can.
        type: bool
        default: true
      base_ssh_forwarding:
        description: Whether to allow SSH forwarding (`ssh -J` and tunnels) through this host. Enabled by default on hosts that the
          inventory uses as jump hosts, in `ansible_ssh_common_args` or a similar variable.
        type: bool
        default: false
      base_known_hosts:
        description: Additional known_hosts files on the controller to update when host keys are rotated, such as a shared team file
          or /etc/ssh/ssh_known_hosts. The files must exist. The files that the controller's SSH client reads are always updated.
        type: list
        elements: path
        default: []
      base_ssh_tries:
        description: Maximum number of keys that a client can offer per login. An SSH agent offers all its keys, and the right one
          may be the last.
        type: int
        default: 6
      base_confirm_within:
        description: Seconds within which the controller must open a new connection after an sshd or firewall change. Otherwise
          the host rolls back the change.
        type: int
        default: 60
      base_journal_size:
        description: Maximum disk space for the journal.
        type: bytes
        default: 1G
      base_journal_time:
        description: Retention period of the journal.
        type: str
        default: 1month
      base_audit:
        description: Whether to run auditd. Disable this in containers, because the kernel's single audit socket belongs to the machine.
        type: bool
        default: true
      base_updates:
        description: Whether to install the distribution's security updates daily. Updates never restart services. The packages
          of clustered services, as listed in the catalog, are excluded. For all other packages, needrestart only lists the outdated
          processes.
        type: bool
        default: true
      base_updates_excluded:
        description: Additional packages to exclude from automatic updates, as regular expressions.
        type: list
        elements: str
        default: []
      base_firewall:
        description: Whether to drop all inbound traffic that no service declares. The rules are generated from the catalog and
          the inventory.
        type: bool
        default: true
      base_firewall_flows:
        description: Additional inbound flows, each with port, protocol (tcp, udp, or ip for a protocol without ports) and sources
          (addresses or networks).
        type: list
        elements: dict
        default: []
      base_ca:
        description: The site's root CA certificate, or two certificates during a CA rotation. Installed on every host as
          /etc/holdfast/ca.crt, so that clients can verify services.
        type: str
        default: lookup('holdfast.platform.trusted_roots')
      base_rotation_phase:
        description: Phase that the rotate entry point runs. Set by playbooks/rotate.yml.
        type: str
        choices:
          - added
          - verified
          - switched
          - drained
          - retired
        default: added
      base_rotation_take_over:
        description: Whether to break the rotation lock because the controller that holds it is known to be dead. Set by
          `holdfast rotate SECRET -e rotate_take_over=true`.
        type: bool
        default: false
  verify:
    short_description: Verify the base configuration of a host
    description: Read-only. Takes the same variables as the main entry point.
    options: {}
  rotate:
    short_description: Run a host's part of a rotation of the site's CA or of its SSH keys
    description: Runs one rotation phase, selected by playbooks/rotate.yml. Takes the same variables as the main entry point.
    options: {}
