---
# A realm for the staff, and an example application with a service account.
site_secrets:
  keycloak: {shop: {rotation: dual}}

keycloak_url: https://login.identity.internal
nginx_sites:
  login: {paths: {/: {service: keycloak}}}

keycloak_realms:
  staff:
    displayName: Staff
    accessTokenLifespan: 60
    roles:
      reader: {}
    groups:
      /sales: {realmRoles: [reader], clientRoles: {shop: [manager]}}
    clients:
      shop:
        secret: keycloak/shop
        serviceAccountsEnabled: true
        directAccessGrantsEnabled: true
        redirectUris: [https://shop.identity.internal/*]
        roles:
          manager: {}
        mappers:
          groups: {type: oidc-group-membership-mapper, config: {claim.name: groups, full.path: true, access.token.claim: true}}

postgresql_databases: {keycloak: {}, shop: {}}
postgresql_roles:
  keycloak_app: {secret: keycloak/database, member_of: [keycloak], settings: {role: keycloak}}
