---
__kong_database_unit: holdfast-kong-database.service
__kong_database_files:
  /etc/holdfast/kong_database/pgbouncer.ini: {owner: postgres, effect: reload}
  /etc/holdfast/kong_database/users.txt: {owner: postgres, mode: "0600", effect: reload}
  # Not /etc/holdfast/ca.crt: PgBouncer has to reload when the CA is rotated.
  /etc/holdfast/kong_database/ca.crt: {effect: reload, content: "{{ lookup('holdfast.platform.trusted_roots') }}"}
  /etc/systemd/system/holdfast-kong-database.service: {effect: restart}
__kong_database_port: "{{ lookup('holdfast.platform.port', 'kong_database', 'database') }}"

# Kong's credentials and connection settings.
__kong_database_logins:
  - secret: kong_database/password
    user: kong_app
    login:
      kind: postgresql
      name: "postgresql.{{ site_domain | default('internal') }}"
      hosts: "{{ kong_database_servers | map(attribute='address') }}"
      port: "{{ lookup('holdfast.platform.port', 'postgresql', 'leader') }}"
      ca: /etc/holdfast/ca.crt
      database: kong
