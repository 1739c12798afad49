---
# The secret's versions determine which keys exist and which key encrypts or signs.
# Each backup includes the encryption keys that were current when it was taken.
- name: Add the new encryption key, switch to it or retire the old key
  when: "'kubernetes/encryption' in __kubernetes_rotating and kubernetes_rotation_phase in ['added', 'switched', 'retired']"
  block:
    - name: Write the encryption keys
      ansible.builtin.import_tasks: prepare.yml

    # No API server may encrypt with a key that another cannot decrypt with yet.
    - name: Wait for every API server to load the keys
      holdfast.platform.kubernetes_encryption:
        state: loaded
        server: "{{ __kubernetes_local_server }}"
      module_defaults:
        group/holdfast.platform.etcd: "{{ __kubernetes_access }}"

- name: Encrypt all Secrets with the new key
  holdfast.platform.kubernetes_encryption:
    state: rewritten
    server: "{{ __kubernetes_local_server }}"
  module_defaults:
    group/holdfast.platform.etcd: "{{ __kubernetes_access }}"
  when: "'kubernetes/encryption' in __kubernetes_rotating and kubernetes_rotation_phase == 'drained'"
  run_once: true

# Rotating the service account key or a CA needs a rolling restart of the static pods.
- name: Trust the new signing key or CA, switch to it or retire the old one
  ansible.builtin.import_tasks: main.yml
  when: __kubernetes_rotating_pki | length > 0 and kubernetes_rotation_phase in ['added', 'switched', 'retired']

- name: Reissue service account tokens with the new key
  ansible.builtin.include_tasks: rotate/tokens.yml
  when: "'kubernetes/service_account' in __kubernetes_rotating and kubernetes_rotation_phase == 'drained'"

- name: Verify the CA rotation across the cluster
  ansible.builtin.include_tasks: rotate/ca.yml
  when: __kubernetes_rotating_cas | length > 0 and kubernetes_rotation_phase in ['verified', 'drained', 'retired']
