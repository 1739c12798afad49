---
# Upgrades the members one at a time, with the leader last. The packages are already downloaded; the service comes from the `upgrade` module defaults.
- name: Refuse to upgrade the leader before the other members
  ansible.builtin.assert:
    that: __common_absent | length == 0
    fail_msg: >-
      {{ inventory_hostname }} is the leader and must be upgraded last, but {{ __common_absent | join(', ') }} is not part of this run. Nothing was
      upgraded: rerun without --limit; members that are up to date are skipped
    quiet: true
  when: upgraded_leads
  any_errors_fatal: true
  vars:
    __common_absent: "{{ upgraded_members | difference(ansible_play_hosts_all) }}"

- name: Upgrade the followers
  holdfast.platform.upgrade:
    state: upgraded
  when: not upgraded_leads
  register: __common_follower

- name: Check that all followers were upgraded
  ansible.builtin.assert:
    that: __common_undone | length == 0
    fail_msg: "the leader was not upgraded, because these members could not be upgraded: {{ __common_undone | join(', ') }}"
    quiet: true
  vars:
    __common_undone: >-
      {{ ansible_play_hosts_all | difference(ansible_play_hosts_all | map('extract', hostvars) | selectattr('__common_follower.changed', 'defined')
      | rejectattr('__common_follower', 'failed') | rejectattr('__common_follower', 'unreachable')
      | map(attribute='inventory_hostname')) }}

- name: Upgrade the leader
  holdfast.platform.upgrade:
    state: upgraded
  when: upgraded_leads
  register: __common_leader

- name: Report the upgrade results
  ansible.builtin.import_tasks: upgrade_summary.yml
  vars:
    upgrade_summary_results: >-
      {{ (ansible_play_hosts | map('extract', hostvars, '__common_follower')) + (ansible_play_hosts | map('extract', hostvars, '__common_leader')) }}
