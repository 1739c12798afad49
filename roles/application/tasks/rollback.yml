---
- name: Return to the previous release
  ansible.builtin.import_tasks: release/attempt.yml
  vars:
    __application_release: {}
