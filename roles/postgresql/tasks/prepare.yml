---
# The constraint that makes the lease safe (patroni.readthedocs.io, Dynamic configuration settings). Patroni would silently adjust the values.
# It also gives Patroni at least 2 s to stop PostgreSQL before a watchdog resets the host (safety_margin in its configuration).
- name: Validate the Patroni timeouts
  ansible.builtin.assert:
    that:
      - __postgresql_dynamic.postgresql.parameters is mapping  # fails and lists any overridden reserved parameters
      - postgresql_ttl >= 10 and postgresql_ttl >= postgresql_loop_wait + 2 * postgresql_retry_timeout
      - postgresql_loop_wait >= 1 and postgresql_retry_timeout >= 3
    fail_msg: >-
      postgresql_ttl is {{ postgresql_ttl }}; it must be at least 10 and at least postgresql_loop_wait + 2 * postgresql_retry_timeout
      = {{ postgresql_loop_wait + 2 * postgresql_retry_timeout }}. postgresql_loop_wait must be at least 1, and postgresql_retry_timeout
      at least 3
    quiet: true

- name: Install the packages
  holdfast.platform.packages:
    names: "{{ __postgresql_packages }}"
    minimum: "{{ __postgresql_minimum }}"
    before: "{{ __postgresql_before_packages }}"
    # A major upgrade runs these tasks too, and first validates them against the other version's data.
    data: "{{ omit if __postgresql_validating | default(false) else __postgresql_data_version }}"
    service: "{{ omit if __postgresql_upgrading | default(false) else 'postgresql' }}"
    find: {/etc/systemd/system/patroni.service.d/10-holdfast.conf: "ExecStart={{ __postgresql_launcher }}"}
  register: __postgresql_installed

- name: Issue the certificates
  holdfast.platform.certificate:
    service: postgresql
    effects: "{{ {'patroni.service': 'reload', 'pgbouncer.service': 'reload'} | combine({'haproxy.service': 'reload'} if __postgresql_exported else {}) }}"
    trust_effects: {haproxy.service: reload}
  register: __postgresql_issued

# With --limit, no host in the run may have belonged to the cluster yet.
- name: Read the lease of the members outside this run
  ansible.builtin.uri:
    url: "{{ item }}/config"
    ca_path: "{{ __postgresql_pki }}/ca.crt"
    use_proxy: false
    timeout: 5
  loop: "{{ postgresql_members | rejectattr('name', 'in', ansible_play_hosts_all) | holdfast.platform.endpoints(postgresql_patroni_port) }}"
  when: __postgresql_new
  failed_when: false # a member can be down, or not deployed yet
  register: __postgresql_live_config

- name: Apply the configuration
  holdfast.platform.bundle:
    name: postgresql
    files: >-
      {{ __postgresql_files
      | combine(__postgresql_backup_files, __postgresql_module_files, {__postgresql_restapi_ca: {'content': __postgresql_roots ~ __postgresql_newline}}) }}
    directories:
      /var/lib/postgresql: {owner: postgres, group: postgres}      # owned by root if a new disk is mounted here
      /var/lib/holdfast/postgresql-backup: {owner: postgres, group: postgres, mode: "0755"}
    validate:
      - [haproxy, -c, -q, -f, /etc/haproxy/haproxy.cfg]
      - [sh, /usr/local/lib/holdfast/check-patroni, /etc/patroni/config.yml]
  register: __postgresql_bundle
