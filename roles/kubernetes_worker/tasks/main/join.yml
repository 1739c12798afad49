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
    nodes: "{{ __kubernetes_worker_states | selectattr(1, 'equalto', 'joinable') | map('first') }}"
  loop: "{{ kubernetes_worker_control_planes | map(attribute='name') }}"
  delegate_to: "{{ item }}"
  when: inventory_hostname == __kubernetes_worker_requester
  ignore_unreachable: true
  any_errors_fatal: false
  no_log: true
  register: __kubernetes_worker_responses

- name: Join the node under its inventory name
  holdfast.platform.kubernetes_member:
    state: joined
    identity: "{{ __kubernetes_worker_response.identities[inventory_hostname] | default({}) }}"
    cluster_version: "{{ __kubernetes_worker_response.version }}"
  vars:
    __kubernetes_worker_response: >-
      {{ hostvars[__kubernetes_worker_requester]['__kubernetes_worker_responses'].results | selectattr('identities', 'defined') | first }}
