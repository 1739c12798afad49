---
- name: Name the restore point
  ansible.builtin.set_fact:
    __application_restore_point: "{{ (application_name ~ '-' ~ __application_plan.release.version)[:46] }}-{{ now(utc=true, fmt='%Y%m%dT%H%M%SZ') }}"

# Names of applications and versions have no quotes.
- name: Create the restore point on PostgreSQL's leader
  ansible.builtin.command:
    argv:
      - runuser
      - --user=postgres
      - --
      - psql
      - --no-psqlrc
      - --tuples-only
      - --host=/var/run/postgresql
      - --port={{ lookup('holdfast.platform.port', 'postgresql', 'server') }}
      - --command=SELECT pg_create_restore_point('{{ __application_restore_point }}') WHERE NOT pg_is_in_recovery()
    chdir: /
  delegate_to: "{{ item }}"
  loop: "{{ groups['postgresql'] }}"
  ignore_unreachable: true
  failed_when: false
  changed_when: "'/' in __application_marked.stdout | default('')"
  register: __application_marked

- name: Refuse to migrate without a restore point
  ansible.builtin.fail:
    msg: "no PostgreSQL leader created the restore point. {{ __application_marked.results | map(attribute='stderr', default='') | join(' ') }}"
  when: __application_marked is not changed
