---
- name: Validate the address, settings and realms
  ansible.builtin.assert:
    that: [__keycloak_problems | length == 0, __keycloak_postgresql | length > 0, __keycloak_options is mapping]
    fail_msg: "{{ __keycloak_problems or 'keycloak: the site has no PostgreSQL; add the service postgresql to site.yml' }}"
    quiet: true
  run_once: true
  any_errors_fatal: true

- name: Install the packages
  holdfast.platform.packages:
    names: "{{ __keycloak_packages }}"
    users: [keycloak]

- name: Read the deployed build
  holdfast.platform.keycloak_member:
    state: inspected
  module_defaults:
    holdfast.platform.keycloak_member: "{{ __keycloak_build }}"
  register: __keycloak_host
