---
- name: Read the role and the lag of the site
  holdfast.platform.postgresql_standby:
    step: inspect
  register: __postgresql_pair

- name: Pass the role to the playbook
  ansible.builtin.set_fact:
    failover_is_standby: "{{ __postgresql_pair.standby }}"  # noqa: var-naming[no-role-prefix]
