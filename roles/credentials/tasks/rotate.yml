---
# Applications get a new value only after it was tested from their own host. The old value is deleted only after it is rejected there.
- name: Test the new credentials from this host
  holdfast.platform.credentials:
    state: accepted
    credentials: "{{ __credentials_new }}"
  when: __credentials_new | length > 0
  vars:
    __credentials_new: "{{ lookup('holdfast.platform.credentials', credentials_files, phase='verified', version='next') }}"

- name: Switch this host's applications to the new credentials
  ansible.builtin.import_tasks: main.yml
  when: credentials_rotation_phase == 'switched'

- name: Verify that the old credentials are rejected
  holdfast.platform.credentials:
    state: refused
    credentials: "{{ __credentials_old }}"
  when: __credentials_old | length > 0
  vars:
    __credentials_old: "{{ lookup('holdfast.platform.credentials', credentials_files, phase='retired', version='retired') }}"
