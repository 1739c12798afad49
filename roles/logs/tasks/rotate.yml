---
- name: Apply the currently valid passwords
  ansible.builtin.import_tasks: main.yml
  when: logs_rotation_phase in ['added', 'switched', 'retired']

- name: Test the new passwords from this host
  holdfast.platform.credentials:
    state: accepted
    credentials: "{{ __logs_new }}"
  when: __logs_new | length > 0
  vars:
    __logs_new: "{{ lookup('holdfast.platform.credentials', __logs_logins, phase='verified', version='next') }}"

- name: Verify that the old passwords are rejected
  holdfast.platform.credentials:
    state: refused
    credentials: "{{ __logs_old }}"
  when: __logs_old | length > 0
  vars:
    __logs_old: "{{ lookup('holdfast.platform.credentials', __logs_logins, phase='retired', version='retired') }}"
