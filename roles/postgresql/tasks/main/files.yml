---
- name: Apply the configuration
  holdfast.platform.bundle:
    name: postgresql
    files: "{{ __postgresql_files | combine(__postgresql_backup_files) }}"
    directories:
      /var/lib/postgresql: {owner: postgres, group: postgres}      # owned by root if a new disk is mounted here
      /var/lib/holdfast/postgresql-backup: {owner: postgres, group: postgres, mode: "0755"}
    validate:
      - [haproxy, -c, -q, -f, /etc/haproxy/haproxy.cfg]
      - [sh, /usr/local/lib/holdfast/check-patroni, /etc/patroni/config.yml]
  register: __postgresql_bundle
