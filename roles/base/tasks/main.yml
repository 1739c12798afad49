---
# If neither the inventory nor a setting specifies the user, the SSH client configuration does.
- name: Determine the login user
  ansible.builtin.command: id -un
  vars: {ansible_become: false}
  changed_when: false
  check_mode: false
  register: __base_login_result
  when: not ansible_user | default('') and ansible_connection | default('') != 'local'

# Run once, because each value covers every host.
- name: Find the jump hosts and the names of the site's hosts
  ansible.builtin.set_fact:
    __base_jump_hosts: "{{ lookup('holdfast.platform.jump_hosts') }}"
    __base_run_jump_hosts: "{{ lookup('holdfast.platform.jump_hosts', here=true) }}"
    __base_hosts_by_domain: "{{ {base_domain: __base_hosts_lines} }}"
  run_once: true

# A jump host would stay reachable, so the bundle's lockout protection below would not detect that it no longer forwards.
- name: Validate the administrators' keys, and check that this run keeps its SSH access
  ansible.builtin.assert:
    that:
      - base_ssh_root == 'prohibit-password' or __base_login != 'root' or ansible_connection | default('') == 'local'
      - __base_keys | holdfast.platform.authorized_keys('/') is mapping
      - inventory_hostname not in __base_run_jump_hosts or base_ssh_forwarding | bool
    fail_msg: "{{ __base_no_forwarding if inventory_hostname in __base_run_jump_hosts and not base_ssh_forwarding | bool else __base_no_root }}"
    quiet: true
  vars:
    __base_no_forwarding: >-
      base_ssh_forwarding is false for {{ inventory_hostname }}, but this run uses it as a jump host; nothing was changed on this host.
      Set base_ssh_forwarding: true in the inventory for this host
    __base_no_root: >-
      this run logs in as root, but base_ssh_root: "no" disables root login; nothing was changed. Log in as an administrator with sudo access
      (ansible_user), or set base_ssh_root: prohibit-password

- name: Install the packages
  holdfast.platform.packages:
    names: "{{ __base_packages + (['auditd'] if base_audit | bool else []) }}"
  register: __base_installed

- name: Manage the SSH host keys and the controller's known_hosts entries
  holdfast.platform.ssh_host_keys:
    known_hosts: "{{ base_known_hosts }}"
  register: __base_host_keys

- name: Write the deploy key file on the controller
  holdfast.platform.deploy_key:
    file: "{{ base_deploy_key_file }}"
  when: base_deploy_user | length > 0
  run_once: true

# A mistake in the access rules would lock everyone out, so the host rolls back unless the controller can reconnect.
# This runs before the host name and the accounts are set, so that a rejected configuration changes neither.
- name: Apply the configuration
  holdfast.platform.bundle:
    name: base
    files: "{{ __base_files | combine(__base_keys | holdfast.platform.authorized_keys('/etc/ssh/authorized_keys')) }}"
    validate: "{{ __base_validate }}"
    activate:
      - [groupadd, --system, --force, "{{ __base_administrators }}"]
      - [systemctl, reload-or-restart, nftables.service]
      - [/bin/sh, -ec, "{{ __base_reload_sshd }}"]
    confirm_within: "{{ base_confirm_within }}"
  register: __base_bundle

- name: Set the host name
  ansible.builtin.hostname:
    name: "{{ __base_name }}"
  when: __base_name != __base_current_name

# New accounts have no password. Existing passwords are kept, because they may be the only way to become root until passwordless sudo works.
- name: Create the administrator accounts
  ansible.builtin.user:
    name: "{{ item }}"
    shell: /bin/bash
    groups: "{{ [] if ansible_check_mode else [__base_administrators] }}"   # the group may not exist yet
    append: true
  loop: "{{ base_users | sort }}"

- name: Start or reload the base units
  holdfast.platform.member:
    service: base
    units: "{{ __base_units + (['auditd.service'] if base_audit | bool else []) }}"
    effects: "{{ __base_bundle.effects }}"
    bundles: [base]
