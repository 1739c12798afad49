---
# The secret versions determine which passwords the servers accept and which the members use internally. During a rotation, a user
# has two passwords.
- name: Lock out other controllers
  holdfast.platform.rotation:
    state: fenced
    owner: redis
    take_over: "{{ redis_rotation_take_over }}"
  when: __redis_rotating | length > 0

- name: Apply CA and backup store key changes
  ansible.builtin.include_tasks: main.yml
  when: __redis_needs_deploy

- name: Switch the members to the new passwords
  ansible.builtin.import_tasks: main/configure.yml
  when: __redis_rotating | length > 0 and redis_rotation_phase == 'switched'

- name: Restart the exporter with its new password
  holdfast.platform.member:
    service: redis
    units: ["{{ __redis_exporter }}"]
    effects: "{{ __redis_bundle.effects | dict2items | selectattr('key', 'equalto', __redis_exporter) | items2dict }}"
    bundles: [redis]
  when: "__redis_exporter_enabled and 'redis/metrics' in __redis_rotating and redis_rotation_phase == 'switched'"

- name: Enable both the current and the new Redis passwords
  holdfast.platform.redis_state:
    settings: "{{ __redis_dynamic }}"
  module_defaults:
    holdfast.platform.redis_state: "{{ __redis_member_access }}"
  when: __redis_rotating | length > 0 and redis_rotation_phase in ['added', 'switched', 'retired']

# The repositories accept both passphrases before any member uses the new one, and keep the old one until all members have switched.
- name: Update the passphrases of the backup repositories
  holdfast.platform.restic_keys:
    service: redis
    settings: "{{ __redis_backup }}/settings.json"
    phase: "{{ redis_rotation_phase }}"
  when: "'redis/backup' in __redis_rotating and __redis_backups"
  throttle: 1

- name: Test the new internal passwords from this host
  holdfast.platform.credentials:
    state: accepted
    credentials: "{{ __redis_new }}"
  when: __redis_new | length > 0
  vars:
    __redis_new: "{{ lookup('holdfast.platform.credentials', __redis_internal_credentials, phase='verified', version='next') }}"

# Redis reports a connection's age but not its password. Connections opened before the applications were updated used the old one.
- name: Wait until the old connections are closed
  holdfast.platform.drain_connections:
    service: redis
    since: "{{ __redis_cutoff_times }}"
    timeout: "{{ redis_rotation_drain }}"
    members: "{{ __redis_cluster_access.members }}"
    ca: "{{ __redis_cluster_access.ca }}"
    user: "{{ __redis_cluster_access.user }}"
    passwords: "{{ __redis_cluster_access.passwords }}"
  when: __redis_cutoff_times | length > 0
  run_once: true
  vars:
    __redis_cutoff_times: "{{ lookup('holdfast.platform.accounts', 'redis', __redis_site_users, drained=true) }}"

- name: Verify that the old internal passwords are rejected
  holdfast.platform.credentials:
    state: refused
    credentials: "{{ __redis_old }}"
  when: __redis_old | length > 0
  vars:
    __redis_old: "{{ lookup('holdfast.platform.credentials', __redis_internal_credentials, phase='retired', version='retired') }}"
