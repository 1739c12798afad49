---
# The versions of the secrets determine the users and their passwords. During a rotation, both users of a pair can log in.
- name: Lock out other controllers
  holdfast.platform.rotation:
    state: fenced
    owner: rabbitmq
    take_over: "{{ rabbitmq_rotation_take_over }}"
  when: __rabbitmq_rotating | length > 0

# A member accepts only one cookie. While the cookies differ, a disconnected member cannot reconnect, so all members must be up.
- name: Check that all members are healthy before the cookie changes
  holdfast.platform.rabbitmq_health:
  module_defaults:
    holdfast.platform.rabbitmq_health: "{{ __rabbitmq_access }}"
  when: "'rabbitmq/cookie' in __rabbitmq_rotating and rabbitmq_rotation_phase == 'verified'"

- name: Apply changes to the site CA, the backup store keys and the cookie
  ansible.builtin.include_tasks: main.yml
  when: __rabbitmq_rotation_changes_files

- name: Reconcile the users with the current and new passwords
  holdfast.platform.rabbitmq_state:
  module_defaults:
    holdfast.platform.rabbitmq_state: "{{ __rabbitmq_declared }}"
  when: __rabbitmq_rotating | length > 0 and rabbitmq_rotation_phase in ['added', 'retired']
  run_once: true

- name: Test the new administrator password from this host
  holdfast.platform.credentials:
    state: accepted
    credentials: "{{ __rabbitmq_new }}"
  when: __rabbitmq_new | length > 0
  vars:
    __rabbitmq_new: "{{ lookup('holdfast.platform.credentials', __rabbitmq_own_credentials, phase='verified', version='next') }}"

- name: Switch this member's scripts to the new credentials
  ansible.builtin.import_tasks: main/configure.yml
  when: __rabbitmq_rotating | length > 0 and rabbitmq_rotation_phase == 'switched'

# Existing connections stay open regardless of the cookie, so this opens a new one.
- name: Verify that all members have the new cookie
  ansible.builtin.command: {argv: [rabbitmq-diagnostics, -q, ping, -n, "{{ item }}"]}
  loop: "{{ __rabbitmq_nodes.values() }}"
  changed_when: false
  when: "'rabbitmq/cookie' in __rabbitmq_rotating and rabbitmq_rotation_phase == 'drained'"
  run_once: true

# The repositories accept the new passphrase before any member uses it, and the old one until all members have switched.
- name: Update the passphrases of the backup repositories
  holdfast.platform.restic_keys:
    service: rabbitmq
    settings: "{{ __rabbitmq_backup }}/settings.json"
    phase: "{{ rabbitmq_rotation_phase }}"
  when: "'rabbitmq/backup' in __rabbitmq_rotating and __rabbitmq_backups"
  throttle: 1

- name: Wait until the old users have no connections
  holdfast.platform.drain_connections:
    service: rabbitmq
    users: "{{ __rabbitmq_retiring_users }}"
    timeout: "{{ rabbitmq_rotation_drain | holdfast.platform.typed('rabbitmq_rotation_drain') }}"
    name: "{{ __rabbitmq_access.name }}"
    members: "{{ __rabbitmq_access.members }}"
    ca: "{{ __rabbitmq_access.ca }}"
    user: "{{ __rabbitmq_access.user }}"
    password: "{{ __rabbitmq_access.password }}"
  when: __rabbitmq_retiring_users | length > 0
  run_once: true
  vars:
    __rabbitmq_retiring_users: "{{ lookup('holdfast.platform.accounts', 'rabbitmq', __rabbitmq_site_users, drained=true) }}"

- name: Verify that the old administrator password is rejected
  holdfast.platform.credentials:
    state: refused
    credentials: "{{ __rabbitmq_old }}"
  when: __rabbitmq_old | length > 0
  vars:
    __rabbitmq_old: "{{ lookup('holdfast.platform.credentials', __rabbitmq_own_credentials, phase='retired', version='retired') }}"
