---
- name: Validate the Vault variables
  ansible.builtin.import_tasks: main/validate.yml

- name: Configure the repository and pin the version
  holdfast.platform.packages:
    names: "{{ __vault_packages + [vault_product] }}"
    users: [vault]
    repository: "{{ __vault_repository }}"
    pins: "{{ {vault_product: __vault_pin} }}"
    defer: true
  register: __vault_host

- name: Install the missing packages
  ansible.builtin.include_tasks: main/install.yml
  when: __vault_host.missing | length > 0

- name: Issue the certificates
  holdfast.platform.certificate:
    service: vault
    effects: {vault.service: reload}
    trust_effects: {vault.service: restart}       # a reload does not read the CAs of the metrics listener

# This comes first, because the guard lets no member restart while another one is sealed.
- name: Unseal the member
  holdfast.platform.vault_member:
    state: unsealed
    name: "{{ inventory_hostname }}"
    seal: "{{ 'shamir' if vault_unseal == 'run' else vault_unseal }}"
  module_defaults:
    holdfast.platform.vault_member: "{{ __vault_access }}"
  register: __vault_unsealed

- name: Apply the configuration
  holdfast.platform.bundle:
    name: vault
    files: "{{ __vault_files }}"
    directories: "{{ __vault_directories }}"
  register: __vault_bundle
