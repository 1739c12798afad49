---
- name: Refuse to continue during a major upgrade
  holdfast.platform.postgresql_upgrade:
    step: assert_finished

- name: Read the role of the site
  holdfast.platform.postgresql_standby:
    step: inspect
    guard: "{{ __postgresql_guard }}"
  when: __postgresql_paired
  run_once: true
  register: __postgresql_pair

- name: Back up the cluster, unless it is a standby
  ansible.builtin.import_tasks: backup/full.yml
  when: not __postgresql_is_standby
