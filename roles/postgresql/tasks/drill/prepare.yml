---
- name: Install the packages
  holdfast.platform.packages:
    names: "{{ __postgresql_server_packages + __postgresql_further_packages }}"
    before: "{{ __postgresql_before_packages }}"
  vars:
    __postgresql_declared:
      packages: "{{ __postgresql_drill_member_vars.postgresql_packages | default([]) | holdfast.platform.listed }}"
      databases: "{{ __postgresql_drill_member_vars.postgresql_databases | default({}) }}"

- name: Configure the repositories
  holdfast.platform.bundle:
    name: postgresql-drill
    files: "{{ __postgresql_drill_disabled_files | combine(__postgresql_backup_access) }}"
    directories:
      /var/lib/holdfast/postgresql-backup: {owner: postgres, group: postgres, mode: "0755"}
