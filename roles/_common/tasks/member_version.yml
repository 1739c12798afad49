---
# Chooses the package for a new member, in the version of `member_version_members`, and stores it in the fact `member_version_choice`.
- name: Read the version of the members outside this run
  holdfast.platform.packages:
    names: ["{{ member_version_package }}"]
    defer: true
  delegate_to: "{{ item }}"
  loop: "{{ member_version_members | reject('in', ansible_play_hosts) }}"
  when: member_version_package in hostvars[inventory_hostname][member_version_register].missing
  check_mode: true
  ignore_unreachable: true
  any_errors_fatal: false
  failed_when: false
  register: __common_outside

- name: Choose the version of the other members
  vars:
    __common_answers: "{{ __common_outside.results | default([]) | rejectattr('skip_reason', 'defined') }}"
    __common_versions: >-
      {{ (member_version_members | select('in', ansible_play_hosts) | map('extract', hostvars, member_version_register) + __common_answers)
      | map(attribute='versions.' ~ member_version_package, default='') | select }}
    __common_unreachable: "{{ __common_answers | rejectattr('versions', 'defined') | map(attribute='item') }}"
  block:
    - name: Refuse to guess the version of the cluster
      ansible.builtin.assert:
        that: __common_versions | length > 0 or __common_unreachable | length == 0
        fail_msg: >-
          {{ member_version_package | capitalize }} was not installed, because the version of the cluster is unknown:
          {{ __common_unreachable | join(', ') }} cannot be queried. Start these hosts, or remove them from the inventory
        quiet: true

    # The members differ during an upgrade.
    - name: Choose the newest member's version # noqa: var-naming[no-role-prefix]
      ansible.builtin.set_fact:
        member_version_choice: >-
          {{ member_version_package ~ ('=' ~ (__common_versions | map('regex_findall', '[0-9]+') | map('map', 'int') | map('list')
          | zip(__common_versions) | max | last) if __common_versions else '') }}
