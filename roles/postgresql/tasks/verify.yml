---
# Check the backups even if the cluster check fails, so that one run reports all problems.
- name: Check PostgreSQL
  block:
    - name: Check that no major upgrade is unfinished
      holdfast.platform.postgresql_upgrade:
        step: assert_finished

    - name: Check whether the site is a standby
      ansible.builtin.import_tasks: failover/read_role.yml

    # Each member queries the cluster state, connects through the client ports, and opens every database on its own server.
    - name: Check the cluster
      holdfast.platform.postgresql_health:
        members: "{{ postgresql_members | map(attribute='name') }}"
        patroni_urls: "{{ __postgresql_patroni_urls }}"
        ca: "{{ __postgresql_pki }}/ca.crt"
        synchronous: "{{ __postgresql_dynamic.synchronous_mode != 'off' }}"
        user: "{{ postgresql_pgbouncer_user }}"
        password: "{{ postgresql_pgbouncer_password }}"
        paths: "{{ __postgresql_paths[1:] if __postgresql_is_standby else __postgresql_paths }}"
        server: {host: "{{ __postgresql_self.address }}", port: "{{ postgresql_server_port }}", password: "{{ postgresql_superuser_password }}"}
        settings:
          data_checksums: "on"
          password_encryption: "{{ __postgresql_dynamic.postgresql.parameters.password_encryption }}"
          max_connections: "{{ __postgresql_dynamic.postgresql.parameters.max_connections | string }}"
          shared_buffers: "{{ __postgresql_dynamic.postgresql.parameters.shared_buffers }}"
          log_min_duration_statement: "{{ __postgresql_dynamic.postgresql.parameters.log_min_duration_statement }}"
      vars:
        __postgresql_paths:
          - {name: the leader's pool, host: "{{ __postgresql_name }}", port: "{{ postgresql_leader_port }}"}
          - name: the replicas' pool
            host: "{{ __postgresql_name }}"
            port: "{{ postgresql_replicas_port }}"
            replica: "{{ postgresql_members | length > 1 or __postgresql_is_standby }}"
  always:
    - name: Check the other site and the fencing
      holdfast.platform.postgresql_standby:
        step: verify
        guard: "{{ __postgresql_guard }}"
      when: __postgresql_paired

    - name: Check the backups
      holdfast.platform.postgresql_backup_health:
        every: "{{ postgresql_backup_every * 3600 }}"
      when: postgresql_backup_stores | length > 0
