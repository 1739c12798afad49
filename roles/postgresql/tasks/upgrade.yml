---
# Newest packages within the major version: replicas first, the leader last, one at a time. Run again, it goes on where it was cut off.
- name: Make sure that the cluster is whole
  holdfast.platform.postgresql_health:
    members: "{{ postgresql_members | map(attribute='name') }}"
    patroni_urls: "{{ __postgresql_patroni_urls }}"
    ca: "{{ __postgresql_pki }}/ca.crt"
    synchronous: "{{ __postgresql_dynamic.synchronous_mode != 'off' }}"
    user: "{{ postgresql_pgbouncer_user }}"
    password: "{{ postgresql_pgbouncer_password }}"
    # A member that an upgrade before restarted may still be on its way.
    patience: 60
  run_once: true

- name: Look for a copy to go back to
  holdfast.platform.postgresql_backup_health:
    every: "{{ postgresql_backup_every * 3600 }}"
  # A store that is down is no reason to keep old packages; only a copy that is missing everywhere is.
  failed_when: false
  when: postgresql_backup_stores | length > 0
  register: __postgresql_copies

- name: Make sure that there is one
  ansible.builtin.assert:
    that: __postgresql_reasons | length == 0
    fail_msg: "an upgrade wants a copy to go back to: {{ __postgresql_reasons | join('; ') }}. Make one: holdfast backup postgresql"
    quiet: true
  vars:
    __postgresql_reasons: >-
      {{ ansible_play_hosts | map('extract', hostvars, ['__postgresql_copies', 'no_way_back']) | select('defined') | select | list }}
  when: postgresql_backup_stores | length > 0
  run_once: true

# A prepared transaction outlives a switchover, and an old one holds its locks for nobody: whoever began it has to end it.
- name: Ask for the major version and the longest transaction
  ansible.builtin.command:
    argv:
      - runuser
      - --user=postgres
      - --
      - psql
      - --no-psqlrc
      - --tuples-only
      - --no-align
      - --dbname=postgres
      - >-
        --command=SELECT current_setting('server_version_num')::int / 10000, coalesce(max(extract(epoch FROM now() - began)), 0)::int
        FROM (SELECT xact_start FROM pg_stat_activity WHERE backend_type = 'client backend' AND pid <> pg_backend_pid()
        UNION ALL SELECT prepared FROM pg_prepared_xacts) AS open (began)
  changed_when: false
  check_mode: false
  register: __postgresql_asked
  # Where a run was cut off, the member that it was at may still be restarting.
  until: __postgresql_asked is succeeded
  retries: 40
  delay: 3

- name: Make sure that the major version stays
  ansible.builtin.assert:
    that: __postgresql_majors == [postgresql_version | int]
    fail_msg: >-
      postgresql_version is {{ postgresql_version }}, and the cluster runs {{ __postgresql_majors | join(', ') }}: this verb stays within a major version.
      Set it back; to a new major version leads docs/operations/upgrade.md
    quiet: true
  vars:
    __postgresql_majors: >-
      {{ ansible_play_hosts | map('extract', hostvars, ['__postgresql_asked', 'stdout']) | map('split', '|') | map('first') | map('int') | unique | list }}
  run_once: true

- name: Make sure that no long transaction is cut off
  ansible.builtin.assert:
    that: __postgresql_open | max <= postgresql_upgrade_longest_transaction | int
    fail_msg: >-
      a transaction has been open for {{ __postgresql_open | max }} s on {{ dict(__postgresql_open | zip(ansible_play_hosts))[__postgresql_open | max] }};
      an upgrade ends it. Wait for it, end it (a prepared one with ROLLBACK PREPARED), or raise postgresql_upgrade_longest_transaction
      ({{ postgresql_upgrade_longest_transaction }})
    quiet: true
  vars:
    __postgresql_open: >-
      {{ ansible_play_hosts | map('extract', hostvars, ['__postgresql_asked', 'stdout']) | map('split', '|') | map('last') | map('int') | list }}
  run_once: true

- name: Upgrade member by member
  module_defaults:
    holdfast.platform.upgrade:
      service: postgresql
      packages: "{{ __postgresql_package_units }}"
      units: "{{ __postgresql_units }}"
      guard: "{{ __postgresql_guard }}"
  block:
    - name: Fetch what is due
      holdfast.platform.upgrade:
        state: fetched
      register: __postgresql_due

    - name: Upgrade the replicas, then the leader
      ansible.builtin.import_role:
        name: holdfast.platform._common
        tasks_from: upgraded.yml
      vars:
        upgraded_leads: "{{ __postgresql_due.leads }}"
        upgraded_members: "{{ postgresql_members | map(attribute='name') }}"
