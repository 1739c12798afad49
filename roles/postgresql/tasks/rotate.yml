---
# The secret versions determine which passwords the cluster accepts and the members use. Mid-rotation, both alternating users are valid.
- name: Refuse to continue during a major upgrade
  holdfast.platform.postgresql_upgrade:
    step: assert_finished
  when: postgresql_rotation_phase in ['added', 'switched']

- name: Lock out other controllers
  holdfast.platform.rotation:
    state: fenced
    owner: postgresql
    take_over: "{{ postgresql_rotation_take_over }}"
  when: __postgresql_rotating | length > 0

- name: Require the active site for the passwords of database roles
  ansible.builtin.include_tasks: failover/require_active.yml
  when: __postgresql_paired and __postgresql_rotating_roles | length > 0

- name: Apply CA and backup store key changes
  ansible.builtin.include_tasks: main.yml
  when: __postgresql_rotation_changes_files

# For a user with a single password, the server gets the new password before the members use it.
- name: Enable the current and the new passwords
  ansible.builtin.import_tasks: main/state.yml
  when: >-
    __postgresql_rotating_roles | length > 0 and postgresql_rotation_phase in ['added', 'retired']
    or __postgresql_rotating_roles | intersect(__postgresql_rotating_internal) | length > 0 and postgresql_rotation_phase == 'switched'

- name: Test the new credentials from this member
  holdfast.platform.credentials:
    state: accepted
    credentials: "{{ __postgresql_new }}"
  when: __postgresql_new | length > 0
  vars:
    __postgresql_new: "{{ lookup('holdfast.platform.credentials', __postgresql_logins, phase='verified', version='next') }}"

# The repositories accept both passphrases before any member uses the new one, and keep the old one until all members have switched.
- name: Enable the current and the new backup repository passphrases
  holdfast.platform.pgbackrest_keys:
    settings: /etc/holdfast/postgresql/backup.json
    phase: "{{ postgresql_rotation_phase }}"
    timeout: "{{ postgresql_rotation_drain }}"
  when: [__postgresql_rotating_backup | length > 0, postgresql_backup_stores | length > 0]
  register: __postgresql_repository_keys

- name: Check that the leader updated the repositories
  ansible.builtin.assert:
    that: ansible_play_hosts | map('extract', hostvars, ['__postgresql_repository_keys', 'leader']) | select('true') | length > 0
    fail_msg: "no member in this run is the leader, and only the leader takes backups; rerun without --limit, or once the cluster has a leader"
    quiet: true
  when: __postgresql_repository_keys is not skipped
  run_once: true

- name: Switch this member to the new credentials
  when: (__postgresql_rotating_internal + __postgresql_rotating_backup) | length > 0 and postgresql_rotation_phase == 'switched'
  block:
    - name: Write the new configuration
      ansible.builtin.import_tasks: prepare.yml

    - name: Reload the member
      ansible.builtin.import_tasks: main/member.yml

- name: Wait until no client is connected as an old user
  holdfast.platform.drain_connections:
    service: postgresql
    users: "{{ __postgresql_old_users }}"
    pooler_port: "{{ postgresql_pooled_port }}"
    timeout: "{{ postgresql_rotation_drain }}"
  when: __postgresql_old_users | length > 0
  vars:
    __postgresql_old_users: "{{ lookup('holdfast.platform.accounts', 'postgresql', __postgresql_site_roles, drained=true) }}"

- name: Check that the members use the new credentials
  ansible.builtin.include_tasks: rotate/drained.yml
  when: __postgresql_rotating_internal | length > 0 and postgresql_rotation_phase == 'drained'

- name: Check that the old credentials are rejected
  holdfast.platform.credentials:
    state: refused
    credentials: "{{ __postgresql_old }}"
  when: __postgresql_old | length > 0
  vars:
    __postgresql_old: "{{ lookup('holdfast.platform.credentials', __postgresql_logins, phase='retired', version='retired') }}"
