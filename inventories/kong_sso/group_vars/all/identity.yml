---
site_sso: {realm: staff, admins: [/ops], viewers: [/developers], api_clients: [billing]}
site_secrets:
  keycloak: {billing: {rotation: dual}, stranger: {rotation: dual}}

keycloak_url: https://login.sso.internal:8443
keycloak_realms:
  staff:
    groups: {/ops/oncall: {}, /sales & marketing: {}}
    clients:
      billing: {secret: keycloak/billing, serviceAccountsEnabled: true, directAccessGrantsEnabled: true, clientRoles: {pages: [viewer]}}
      stranger: {secret: keycloak/stranger, serviceAccountsEnabled: true, clientRoles: {pages: [admin]}}
kong_services:
  login: {service: keycloak}
  reports:                                                       # the tests start this backend
    to: ["http://127.0.0.1:8099"]
    sso: viewer
    routes:
      reports: {hosts: [reports.sso.internal], paths: [/], methods: [GET, POST]}
      sales: {hosts: [reports.sso.internal], paths: [/sales], methods: [GET], sso: /sales & marketing}
      public: {hosts: [reports.sso.internal], paths: [/public], methods: [GET], sso: false}

postgresql_databases: {keycloak: {}}
postgresql_roles:
  keycloak_app: {secret: keycloak/database, member_of: [keycloak], settings: {role: keycloak}}

# The lab has no DNS server.
base_hosts: "{{ {lookup('holdfast.platform.hosts', 'kong')[0].address: ['login.sso.internal']} }}"
