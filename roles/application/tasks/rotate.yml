---
# The application gets a new value only after it was tested from its host. The old value is deleted only after it is rejected there.
- name: Test the new credentials
  holdfast.platform.credentials:
    state: accepted
    credentials: "{{ __application_new }}"
  when: __application_new | length > 0
  vars:
    __application_new: "{{ lookup('holdfast.platform.credentials', __application_logins, phase='verified', version='next') }}"

# The trusted roots change in all three phases of a CA rotation.
- name: Switch the application to the new credentials
  ansible.builtin.include_tasks: main/configure.yml
  when: rotation_phase | default('added') in ['added', 'switched', 'retired']

- name: Verify that the old credentials are rejected
  holdfast.platform.credentials:
    state: refused
    credentials: "{{ __application_old }}"
  when: __application_old | length > 0
  vars:
    __application_old: "{{ lookup('holdfast.platform.credentials', __application_logins, phase='retired', version='retired') }}"
