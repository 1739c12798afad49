---
# During a rotation, an AppRole has a secret ID for each value.
- name: Lock out other controllers
  holdfast.platform.rotation:
    state: fenced
    owner: vault
    take_over: "{{ vault_rotation_take_over }}"
  when: __vault_rotating | length > 0

- name: Apply the secret IDs, key shares and certificates of this phase
  ansible.builtin.include_tasks: main.yml
  when: vault_rotation_phase in ['added', 'switched', 'retired']

# The repositories accept the new passphrase before any member uses it, and the old one until all members have switched.
- name: Update the passphrases of the backup repositories
  holdfast.platform.restic_keys:
    service: vault
    settings: "{{ __vault_backup }}"
    phase: "{{ vault_rotation_phase }}"
  when: "'vault/backup' in __vault_rotating and __vault_backups"
  throttle: 1

- name: Verify that Holdfast's new secret IDs are accepted
  holdfast.platform.credentials:
    state: accepted
    credentials: "{{ __vault_new }}"
  when: __vault_new | length > 0
  vars:
    __vault_new: "{{ lookup('holdfast.platform.credentials', __vault_own_credentials, phase='verified', version='next') }}"

- name: Verify that Holdfast's old secret IDs are rejected
  holdfast.platform.credentials:
    state: refused
    credentials: "{{ __vault_old }}"
  when: __vault_old | length > 0
  vars:
    __vault_old: "{{ lookup('holdfast.platform.credentials', __vault_own_credentials, phase='retired', version='retired') }}"
