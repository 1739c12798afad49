---
# During a rotation, a user has two access keys. The gateways reload them without a restart.
- name: Lock out other controllers
  holdfast.platform.rotation:
    state: fenced
    owner: object_store
    take_over: "{{ object_store_rotation_take_over }}"
  when: __object_store_rotating | length > 0

- name: Apply the keys, passwords and certificates of this phase
  ansible.builtin.include_tasks: main.yml
  when: object_store_rotation_phase in ['added', 'switched', 'retired']

- name: Verify that the new internal credentials are accepted
  holdfast.platform.credentials:
    state: accepted
    credentials: "{{ __object_store_new }}"
  when: __object_store_new | length > 0
  vars:
    __object_store_new: >-
      {{ lookup('holdfast.platform.credentials', __object_store_own_credentials + __object_store_database_logins, phase='verified', version='next') }}

# Each S3 request is signed separately, so there are no sessions to wait for.
- name: Wait for requests that were signed with an old key
  ansible.builtin.wait_for:
    timeout: "{{ object_store_rotation_drain | holdfast.platform.typed('object_store_rotation_drain') }}"
  when: lookup('holdfast.platform.accounts', 'object_store', __object_store_site.object_store_users, drained=true) | length > 0
  run_once: true

- name: Verify that the old internal credentials are rejected
  holdfast.platform.credentials:
    state: refused
    credentials: "{{ __object_store_old }}"
  when: __object_store_old | length > 0
  vars:
    __object_store_old: >-
      {{ lookup('holdfast.platform.credentials', __object_store_own_credentials + __object_store_database_logins, phase='retired', version='retired') }}
