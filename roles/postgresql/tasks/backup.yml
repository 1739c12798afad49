---
- name: Refuse to continue during a major upgrade
  holdfast.platform.postgresql_upgrade:
    step: assert_finished

- name: Check whether the site is a standby
  ansible.builtin.import_tasks: failover/read_role.yml

- name: Back up the cluster, unless it is a standby
  ansible.builtin.import_tasks: backup/full.yml
  when: not __postgresql_is_standby
