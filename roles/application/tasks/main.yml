---
- name: Configure the application
  ansible.builtin.import_tasks: main/configure.yml

- name: Release the first version
  ansible.builtin.include_tasks: release/version.yml
  when: __application_converged.initial | default(false) and not ansible_check_mode
  vars:
    __application_wanted: {version: "{{ __application_declared.version }}"}
