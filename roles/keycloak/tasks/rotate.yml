---
# During a rotation, a client has two secrets, and a realm two signing keys.
- name: Lock out other controllers
  holdfast.platform.rotation:
    state: fenced
    owner: keycloak
    take_over: "{{ keycloak_rotation_take_over }}"
  when: __keycloak_rotating | length > 0

- name: Apply the secrets, keys and certificates of this phase
  ansible.builtin.include_tasks: main.yml
  when: keycloak_rotation_phase in ['added', 'switched', 'retired'] or __keycloak_waits

- name: Wait for applications to load the new signing key, or for the tokens of the previous one to expire
  ansible.builtin.wait_for:
    timeout: "{{ __keycloak_state.token_lifespan if __keycloak_wait == 'tokens' else __keycloak_wait }}"
  when: __keycloak_waits and not ansible_check_mode
  run_once: true
  vars:
    __keycloak_wait: >-
      {{ keycloak_key_publication | holdfast.platform.typed('keycloak_key_publication') if keycloak_rotation_phase == 'verified'
      else keycloak_key_retirement | holdfast.platform.typed('keycloak_key_retirement') }}

- name: Verify that Keycloak's new credentials are accepted
  holdfast.platform.credentials:
    state: accepted
    credentials: "{{ __keycloak_new }}"
  when: __keycloak_new | length > 0
  vars:
    __keycloak_new: "{{ lookup('holdfast.platform.credentials', __keycloak_own_credentials, phase='verified', version='next') }}"

- name: Verify that Keycloak's old credentials are rejected
  holdfast.platform.credentials:
    state: refused
    credentials: "{{ __keycloak_old }}"
  when: __keycloak_old | length > 0
  vars:
    __keycloak_old: "{{ lookup('holdfast.platform.credentials', __keycloak_own_credentials, phase='retired', version='retired') }}"
