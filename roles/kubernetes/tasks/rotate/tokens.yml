---
# A node that is down runs nothing that could use an old token, and its kubelet requests new tokens when it returns.
# `run_once` would abort the run at the first unreachable node, regardless of `ignore_unreachable`.
- name: Check which nodes are reachable
  ansible.builtin.ping:
  loop: "{{ __kubernetes_nodes }}"
  delegate_to: "{{ item }}"
  when: inventory_hostname == ansible_play_hosts[0]
  ignore_unreachable: true
  any_errors_fatal: false
  register: __kubernetes_pings

- name: Replace the tokens that the old key signed
  module_defaults:
    holdfast.platform.kubernetes_tokens:
      old: "{{ __kubernetes_service_account_public[1:] }}"
  run_once: true
  vars:
    __kubernetes_reachable: "{{ __kubernetes_pings.results | rejectattr('unreachable', 'defined') | map(attribute='item') }}"
  block:
    - name: Make kubelets fetch new tokens
      holdfast.platform.kubernetes_tokens:
        state: requested
      loop: "{{ __kubernetes_reachable }}"
      delegate_to: "{{ item }}"

    - name: Reissue the tokens stored in Secrets
      holdfast.platform.kubernetes_tokens:
        state: reissued

    - name: Wait for workloads to load the new tokens
      holdfast.platform.kubernetes_tokens:
        state: renewed
      loop: "{{ __kubernetes_reachable }}"
      delegate_to: "{{ item }}"
