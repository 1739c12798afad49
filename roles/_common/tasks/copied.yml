---
# The responsible member backs up the cluster; the others do nothing.
- name: Back up the cluster to its repositories
  holdfast.platform.restic:
    settings: "/etc/holdfast/backup/{{ copied_service }}/settings.json"
    state: made
  any_errors_fatal: true
  register: __common_copied

- name: Check that a backup was taken
  ansible.builtin.assert:
    that: __common_copies | length > 0
    fail_msg: no backup was taken because no member in this run is the leader; rerun for all members (without --limit)
    quiet: true
  when: not ansible_check_mode
  run_once: true
  vars: &copies
    __common_copies: >-
      {{ ansible_play_hosts | map('extract', hostvars, '__common_copied') | select('defined') | selectattr('repositories') }}

- name: Record the backup statistics
  ansible.builtin.set_fact:
    recorded_figures: "{{ __common_figures | combine(__common_own) }}" # noqa: var-naming[no-role-prefix]
  when: not ansible_check_mode
  run_once: true
  vars:
    <<: *copies
    __common_figures:
      repositories: "{{ __common_copies[0].repositories | join(', ') }}"
      copies: "{{ __common_copies[0].repositories.values() | map(attribute='id') | map('truncate', 8, true, '') | join(', ') }}"
      seconds: "{{ __common_copies[0].repositories.values() | sum(attribute='seconds') | round(1) }}"
      bytes: "{{ __common_copies[0].bytes }}"
    __common_own: "{{ dict(copied_figures | zip(copied_figures | map('extract', __common_copies[0].figures))) }}"
