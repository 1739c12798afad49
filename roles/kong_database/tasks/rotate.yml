---
- name: Configure PgBouncer with the currently valid credentials
  ansible.builtin.import_tasks: main.yml
  when: kong_database_rotation_phase in ['added', 'switched', 'retired']

- name: Test the new password from this host
  holdfast.platform.credentials:
    state: accepted
    credentials: "{{ __kong_database_new }}"
  when: __kong_database_new | length > 0
  vars:
    __kong_database_new: "{{ lookup('holdfast.platform.credentials', __kong_database_logins, phase='verified', version='next') }}"

- name: Verify that the old password is rejected
  holdfast.platform.credentials:
    state: refused
    credentials: "{{ __kong_database_old }}"
  when: __kong_database_old | length > 0
  vars:
    __kong_database_old: "{{ lookup('holdfast.platform.credentials', __kong_database_logins, phase='retired', version='retired') }}"
