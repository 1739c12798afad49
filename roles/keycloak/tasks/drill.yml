---
- name: Test the backups of Keycloak's database
  when: inventory_hostname == ansible_play_hosts | first
  block:
    - name: Find the PostgreSQL members
      ansible.builtin.import_tasks: main/find_database.yml

    - name: Recover the database on a temporary server, beside a replica if there is one
      holdfast.platform.postgresql_database_restore:
        state: verified
        timeout: "{{ drill_timeout | default(omit, true) }}"
      module_defaults:
        holdfast.platform.postgresql_database_restore: "{{ __keycloak_database }}"
      delegate_to: "{{ __keycloak_database_answers | sort(attribute='leader') | map(attribute='item') | first | default(inventory_hostname) }}"
      register: __keycloak_drill

    - name: Check that every realm has its keys
      ansible.builtin.assert:
        that: ansible_check_mode or 0 < __keycloak_found.realms | int == __keycloak_found.realms_with_keys | int
        fail_msg: "the backup has {{ __keycloak_found.realms }} realms, and keys for {{ __keycloak_found.realms_with_keys }}"
        quiet: true
      vars:
        __keycloak_found: "{{ __keycloak_drill.statistics | default({'realms': 0, 'realms_with_keys': 0}) }}"

- name: Record the drill results
  ansible.builtin.import_role:
    name: holdfast.platform._common
    tasks_from: drill_metrics.yml
  vars:
    __keycloak_found: "{{ __keycloak_drill.statistics }}"
    __keycloak_summary: >-
      Keycloak {{ __keycloak_found.version }}: {{ __keycloak_found.realms }} realms, {{ __keycloak_found.clients }} clients and
      {{ __keycloak_found.users }} users are intact, as of {{ __keycloak_found.reached_time or 'the backup ' ~ __keycloak_found.backup }}
    drill_metrics_result: "{{ __keycloak_drill | combine({'summary': __keycloak_summary} if 'statistics' in __keycloak_drill else {}) }}"
