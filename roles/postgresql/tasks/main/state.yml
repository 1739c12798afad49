---
- name: Reconcile databases, roles and grants
  holdfast.platform.postgresql_state:
    hosts: "{{ postgresql_members | map(attribute='address') }}"
    port: "{{ postgresql_server_port }}"
    user: postgres
    password: "{{ postgresql_superuser_password }}"
    other_passwords: "{{ query('holdfast.platform.secret', 'postgresql/superuser', version='others') }}"
    ca_path: "{{ __postgresql_pki }}/ca.crt"
    databases: "{{ lookup('holdfast.platform.provided', 'postgresql_databases', postgresql_databases) }}"
    roles: "{{ __postgresql_accounts }}"
    grants: "{{ postgresql_grants }}"
    pool_user: pgbouncer
  run_once: true
