---
# Older versions cannot use the database after `finish`, so all members with a database must already run the same version.
- name: Query the running Kong version
  ansible.builtin.uri:
    url: "{{ __kong_admin.url }}"
    ca_path: "{{ __kong_admin.ca }}"
    client_cert: "{{ __kong_admin.certificate }}"
    client_key: "{{ __kong_admin.key }}"
  register: __kong_node_info
  check_mode: false
  failed_when: false # a member that does not respond could run any version

- name: Finish the migrations if all members run the same version
  holdfast.platform.kong_migrations:
    state: finished
  when:
    - __kong_is_writer
    - __kong_versions | length == __kong_control_planes | length
    - __kong_versions | unique | length == 1
  vars:
    __kong_versions: >-
      {{ ansible_play_hosts | select('in', groups['kong_database']) | map('extract', hostvars, '__kong_node_info')
      | map(attribute='json.version', default='') | select | list }}
