---
- name: Test certificates from the non-signing CAs against this control plane node
  holdfast.platform.kubernetes_authorities:
    state: "{{ {'verified': 'accepted', 'retired': 'refused'}[kubernetes_rotation_phase] }}"
    authorities: "{{ dict(__kubernetes_rotating_cas | map('regex_replace', '^kubernetes/', '') | zip(__kubernetes_other_cas)) }}"
    address: "{{ __kubernetes_self.address }}"
    port: "{{ kubernetes_api_port }}"
  vars:
    __kubernetes_other_cas: "{{ query('holdfast.platform.secret', *__kubernetes_rotating_cas, version='others') }}"
  when: kubernetes_rotation_phase != 'drained'

- name: Publish both CAs to pods
  holdfast.platform.kubernetes_authorities:
    state: published
  when: "kubernetes_rotation_phase == 'verified' and 'kubernetes/ca' in __kubernetes_rotating_cas"
  run_once: true

- name: Wait for every kubelet to serve a certificate from the new CA
  holdfast.platform.kubernetes_authorities:
    state: served
    nodes: "{{ __kubernetes_nodes }}"
  when: "kubernetes_rotation_phase == 'drained' and 'kubernetes/ca' in __kubernetes_rotating_cas"
  run_once: true
