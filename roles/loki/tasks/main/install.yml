---
# A new member gets the version of the others, because all members read the same storage.
- name: Choose the version to install
  ansible.builtin.import_role:
    name: holdfast.platform._common
    tasks_from: member_version.yml
  vars:
    member_version_package: loki
    member_version_members: "{{ loki_members | map(attribute='name') }}"
    member_version_register: __loki_host

- name: Install the packages
  holdfast.platform.packages:
    names: ["{{ member_version_choice }}"]
