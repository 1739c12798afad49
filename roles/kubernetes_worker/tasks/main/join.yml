---
- name: Require a reachable cluster
  ansible.builtin.assert:
    that: __kubernetes_worker_member.standing == 'joinable'
    fail_msg: >-
      no API server responds on {{ kubernetes_worker_control_planes | map(attribute='name') | join(', ') }}, so {{ inventory_hostname }} cannot join;
      deploy the control plane nodes first
    quiet: true
  when: not ansible_check_mode

# Any control plane node can issue them, and unreachable ones are skipped. `run_once` would abort the run, regardless of `ignore_unreachable`.
- name: Request node credentials from the control plane
  holdfast.platform.kubernetes_identity:
    nodes: "{{ __kubernetes_worker_standings | selectattr(1, 'equalto', 'joinable') | map('first') }}"
  loop: "{{ kubernetes_worker_control_planes | map(attribute='name') }}"
  delegate_to: "{{ item }}"
  when: inventory_hostname == __kubernetes_worker_asker
  ignore_unreachable: true
  any_errors_fatal: false
  no_log: true
  register: __kubernetes_worker_answers

- name: Join the node under its inventory name
  holdfast.platform.kubernetes_member:
    state: joined
    identity: "{{ __kubernetes_worker_answer.identities[inventory_hostname] | default({}) }}"
    cluster_version: "{{ __kubernetes_worker_answer.version }}"
  vars:
    __kubernetes_worker_answer: >-
      {{ hostvars[__kubernetes_worker_asker]['__kubernetes_worker_answers'].results | selectattr('identities', 'defined') | first }}
