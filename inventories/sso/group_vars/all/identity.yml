---
site_sso: {realm: staff, admins: [/ops], viewers: [/developers]}

keycloak_url: https://login.sso.internal
keycloak_realms:
  staff:
    groups: {/ops/oncall: {}, /sales & marketing: {}}
nginx_sites:
  login: {paths: {/: {service: keycloak}}}
  prometheus: {paths: {/: {service: prometheus}}}
  alerts: {paths: {/: {service: alertmanager}}}
  reports:                                                       # the tests start this backend
    paths:
      /: {to: ["http://127.0.0.1:8099"], sso: /sales & marketing}
      /public/: {to: ["http://127.0.0.1:8099"]}

postgresql_databases: {keycloak: {}}
postgresql_roles:
  keycloak_app: {secret: keycloak/database, member_of: [keycloak], settings: {role: keycloak}}
vault_mounts:
  secret: {type: kv}

# The lab has no DNS server.
base_hosts: "{{ {lookup('holdfast.platform.hosts', 'nginx')[0].address: ['login.sso.internal']} }}"
