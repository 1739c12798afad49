---
# Who leaves a cluster may be dead, and others too: whoever answers does the work.
- name: Ask who is there
  ansible.builtin.ping:
  ignore_unreachable: true
  register: __common_there

- name: Go on without hosts that do not answer
  ansible.builtin.meta: end_host
  when: __common_there.unreachable | default(false)

- name: Make sure that somebody is named
  ansible.builtin.assert:
    that: lookup('ansible.builtin.vars', leaving_key) | length > 0
    fail_msg: "{{ leaving_key }} is empty: name the member that leaves, as in holdfast remove data-b1"
    quiet: true
