---
# Which users there are, and with which passwords, follows from the versions of the secrets: in the middle of a rotation both of a pair may log in.
- name: Keep other controllers out
  holdfast.platform.rotation:
    state: fenced
    owner: rabbitmq
    take_over: "{{ rabbitmq_rotation_take_over }}"
  when: __rabbitmq_rotating | length > 0

# A member knows one cookie. While some have the new one, those that lose touch don't find each other again: none may be missing.
- name: Make sure that all members are there before the cookie changes
  holdfast.platform.rabbitmq_health:
  module_defaults:
    holdfast.platform.rabbitmq_health: "{{ __rabbitmq_access }}"
  when: "'rabbitmq/cookie' in __rabbitmq_rotating and rabbitmq_rotation_phase == 'verified'"

- name: Follow the site's CA, the backup stores and the cookie
  ansible.builtin.include_tasks: main.yml
  when: __rabbitmq_follows

- name: Accept what is used now and next
  holdfast.platform.rabbitmq_state:
  module_defaults:
    holdfast.platform.rabbitmq_state: "{{ __rabbitmq_declared }}"
  when: __rabbitmq_rotating | length > 0 and rabbitmq_rotation_phase in ['added', 'retired']
  run_once: true

- name: Try the administrator's new value from here
  holdfast.platform.credentials:
    state: accepted
    credentials: "{{ __rabbitmq_new }}"
  when: __rabbitmq_new | length > 0
  vars:
    __rabbitmq_new: "{{ lookup('holdfast.platform.credentials', __rabbitmq_own_credentials, phase='verified', version='next') }}"

- name: Let the programs of this member use the new value
  ansible.builtin.import_tasks: main/configure.yml
  when: __rabbitmq_rotating | length > 0 and rabbitmq_rotation_phase == 'switched'

# Members that are connected stay so whatever their cookies are: this connects anew.
- name: Make sure that every member has the new cookie
  ansible.builtin.command: {argv: [rabbitmq-diagnostics, -q, ping, -n, "{{ item }}"]}
  loop: "{{ __rabbitmq_nodes.values() }}"
  changed_when: false
  when: "'rabbitmq/cookie' in __rabbitmq_rotating and rabbitmq_rotation_phase == 'drained'"
  run_once: true

# The repositories know both passphrases before the members use the new one, and the old one until they all do.
- name: Open the repositories of the backups with what is used now and next
  holdfast.platform.restic_keys:
    service: rabbitmq
    settings: "{{ __rabbitmq_backup }}/settings.json"
    phase: "{{ rabbitmq_rotation_phase }}"
  when: "'rabbitmq/backup' in __rabbitmq_rotating and __rabbitmq_backups"
  throttle: 1

- name: Wait until nobody uses the old users
  holdfast.platform.rabbitmq_clients:
    users: "{{ __rabbitmq_leaving }}"
    timeout: "{{ rabbitmq_rotation_drain | holdfast.platform.typed('rabbitmq_rotation_drain') }}"
  module_defaults:
    holdfast.platform.rabbitmq_clients: "{{ __rabbitmq_access }}"
  when: __rabbitmq_leaving | length > 0
  run_once: true
  vars:
    __rabbitmq_leaving: "{{ lookup('holdfast.platform.rabbitmq_users', rabbitmq_users, drained=true) }}"

- name: Make sure that the administrator's old value is refused
  holdfast.platform.credentials:
    state: refused
    credentials: "{{ __rabbitmq_old }}"
  when: __rabbitmq_old | length > 0
  vars:
    __rabbitmq_old: "{{ lookup('holdfast.platform.credentials', __rabbitmq_own_credentials, phase='retired', version='retired') }}"
