---
- name: Remove the restored instance
  holdfast.platform.postgresql_drill:
    state: absent

# Including its earlier generations, which contain the passphrase for all backups.
- name: Remove the configuration
  holdfast.platform.bundle:
    name: postgresql-drill
    keep: 1
    files: "{{ __postgresql_drill_disabled_files }}"
