---
# A new member gets the version of the others, because an older one must never become the active member.
- name: Choose the version to install
  ansible.builtin.import_role:
    name: holdfast.platform._common
    tasks_from: member_version.yml
  vars:
    member_version_package: "{{ vault_product }}"
    member_version_members: "{{ __vault_names }}"
    member_version_register: __vault_host

- name: Install the packages
  holdfast.platform.packages:
    names: "{{ __vault_packages + ([member_version_choice] if vault_product in __vault_host.missing else []) }}"
    minimum: "{{ __vault_minimum }}"
    conflicts: "{{ {'vault' if __vault_openbao else 'openbao': 'Holdfast cannot migrate between Vault and OpenBao; correct vault_product'} }}"
