---
# The secret versions determine what the cluster accepts. During a rotation, there is a token for each value, and gossip is decrypted with
# both keys.
- name: Lock out other controllers
  holdfast.platform.rotation:
    state: fenced
    owner: consul
    take_over: "{{ consul_rotation_take_over }}"
  when: __consul_rotating | length > 0

- name: Apply changes to the site CA and the backup store keys
  ansible.builtin.include_tasks: main.yml
  when: __consul_rotation_changes_files

- name: Reconcile the tokens and gossip keys with the current and new secrets
  holdfast.platform.consul_state:
  module_defaults:
    holdfast.platform.consul_state: "{{ __consul_state }}"
  when: __consul_rotating | length > 0 and consul_rotation_phase in ['added', 'switched', 'retired']
  run_once: true

- name: Switch the servers to the new secrets
  when: __consul_rotating | length > 0 and consul_rotation_phase == 'switched'
  block:
    - name: Write the new secrets to the configuration files
      ansible.builtin.import_tasks: main/configure.yml

    - name: Reload the servers
      holdfast.platform.member:
        service: consul
        units: "{{ __consul_units }}"
        effects: "{{ __consul_bundle.effects }}"
        bundles: [consul]
        guard: "{{ __consul_guard }}"

# The repositories accept the new passphrase before any server uses it, and the old one until all servers have switched.
- name: Update the passphrases of the backup repositories
  holdfast.platform.restic_keys:
    service: consul
    settings: "{{ __consul_backup }}/settings.json"
    phase: "{{ consul_rotation_phase }}"
  when: "'consul/backup' in __consul_rotating and __consul_backups"
  throttle: 1

- name: Verify that the servers' new tokens are accepted
  holdfast.platform.credentials:
    state: accepted
    credentials: "{{ __consul_new }}"
  when: __consul_new | length > 0
  vars:
    __consul_new: "{{ lookup('holdfast.platform.credentials', __consul_own_credentials, phase='verified', version='next') }}"

- name: Verify that the servers' old tokens are rejected
  holdfast.platform.credentials:
    state: refused
    credentials: "{{ __consul_old }}"
  when: __consul_old | length > 0
  vars:
    __consul_old: "{{ lookup('holdfast.platform.credentials', __consul_own_credentials, phase='retired', version='retired') }}"
