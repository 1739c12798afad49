---
- name: Reconcile the policies, secrets engines and auth methods
  holdfast.platform.vault_state:
    objects: "{{ __vault_objects }}"
    snapshot_secrets: "{{ query('holdfast.platform.secret', 'vault/snapshot', version='accepted') }}"
  module_defaults:
    holdfast.platform.vault_state: "{{ __vault_access }}"
  run_once: true
  register: __vault_cluster

# A rotation has changed vault/rekey, a restore has brought back earlier shares, or a rekey was interrupted.
- name: Replace the key shares
  holdfast.platform.vault_keys:
    operation: rekey
    name: "{{ inventory_hostname }}"
  module_defaults:
    holdfast.platform.vault_keys: "{{ __vault_access }}"
  when:
    - not ansible_check_mode
    - __vault_cluster.rekey or __vault_key_sets[:1] | map(attribute='login') | list != [lookup('holdfast.platform.secret', 'vault/rekey')]
  run_once: true

- name: Issue the intermediate CAs of the PKI engines
  holdfast.platform.vault_issuer:
    mount: "{{ item.key }}"
    domains: "{{ item.value.domains }}"
    certificate: "{{ __vault_cluster.issuers[item.key] | default('') }}"
  module_defaults:
    holdfast.platform.vault_issuer: "{{ __vault_access }}"
  loop: "{{ __vault_issuers }}"
  loop_control: {label: "{{ item.key }}"}
  run_once: true
