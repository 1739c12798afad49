---
- name: Inspect the member
  ansible.builtin.import_tasks: main/inspect.yml

- name: Build Keycloak for new members and new settings
  ansible.builtin.include_tasks: main/build.yml
  when: __keycloak_hosts | rejectattr('current') | list | length > 0 or __keycloak_deployed | length > 1

- name: Configure and start the member
  ansible.builtin.import_tasks: main/apply.yml
