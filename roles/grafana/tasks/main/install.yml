---
# With a shared database, a new member gets the version of the others. A newer one would migrate the database outside an upgrade.
- name: Choose the version to install
  ansible.builtin.import_role:
    name: holdfast.platform._common
    tasks_from: member_version.yml
  vars:
    member_version_package: grafana
    member_version_members: "{{ groups['grafana'] if __grafana_has_database else [] }}"
    member_version_register: __grafana_host

- name: Install the packages
  holdfast.platform.packages:
    names: ["{{ member_version_choice }}", promtool]
