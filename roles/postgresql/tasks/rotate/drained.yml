---
- name: Wait until no member is connected as an old user
  holdfast.platform.drain_connections:
    service: postgresql
    users: "{{ __postgresql_old_internal_users }}"
    pooler_port: "{{ postgresql_pooled_port }}"
    timeout: "{{ postgresql_rotation_drain }}"
    local: true
  when: __postgresql_old_internal_users | length > 0
  vars:
    __postgresql_old_internal_users: "{{ lookup('holdfast.platform.accounts', 'postgresql', __postgresql_roles, drained=true) }}"

# Patroni reloads its configuration file at the end of an HA loop cycle.
- name: Log in with the new credentials from this member
  holdfast.platform.credentials:
    state: accepted
    credentials: "{{ lookup('holdfast.platform.credentials', __postgresql_logins, phase='drained') }}"
  register: __postgresql_login_check
  until: __postgresql_login_check is succeeded
  retries: 10
  delay: "{{ postgresql_loop_wait }}"

# etcd does not report which users are connected, so allow time for Patroni to reauthenticate with the reloaded credentials.
- name: Wait for Patroni to switch to its new etcd user
  ansible.builtin.pause:
    seconds: "{{ 2 * postgresql_loop_wait + 1 }}"
  when: "'postgresql/etcd' in __postgresql_rotating"
