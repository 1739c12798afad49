---
# The member to remove may be down, and so may others. The reachable members do the work.
- name: Check which hosts are reachable
  ansible.builtin.ping:
  ignore_unreachable: true
  register: __common_ping

- name: Require a reachable host
  ansible.builtin.assert:
    that: ansible_play_hosts | map('extract', hostvars, '__common_ping') | reject('unreachable') | list | length > 0
    fail_msg: "none of {{ ansible_play_hosts | join(', ') }} is reachable; nothing was removed"
    quiet: true
  run_once: true

- name: Continue with the reachable hosts only
  ansible.builtin.meta: end_host
  when: __common_ping.unreachable | default(false)

- name: Check that a member to remove is specified
  ansible.builtin.assert:
    that: lookup('ansible.builtin.vars', removal_variable) | length > 0
    fail_msg: "{{ removal_variable }} is empty: specify the member to remove, as in holdfast remove data-b1"
    quiet: true
