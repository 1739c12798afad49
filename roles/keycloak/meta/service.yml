---
# Service descriptor for Keycloak. Its data is in the PostgreSQL database `keycloak`.
tier: app
kind: replicated
after: [etcd, postgresql]
ports:
  https: {number: 8443}
  management: {number: 9000}                                  # health checks and metrics
  cluster: {number: 7800, fixed: true, closed: true}
  failure_detection: {number: 57800, fixed: true, closed: true}
flows:
  - {from: [keycloak, nginx, kong, tier/app, admin], to: https}
  - {from: keycloak, to: management}
  - {from: keycloak, to: cluster}
  - {from: keycloak, to: failure_detection}
secrets:
  admin: {length: 32, rotation: replace}                      # password of the user `admin` in the master realm
  service: {length: 40, rotation: dual}                       # Holdfast's service account
  signing_keys: {length: 32, rotation: dual}                  # a new value gives every realm a new RSA key
  sso_grafana: {length: 40, rotation: dual}                   # the clients of single sign-on
  sso_pages: {length: 40, rotation: dual}
  sso_vault: {length: 40, rotation: dual}
  database: {length: 32, rotation: alternate}
  etcd: {length: 32, rotation: alternate}
certificates:
  keycloak: {owner: keycloak, group: keycloak, usage: [server, client], names: [keycloak], ports: [https]}
login: {port: https}
probe: {port: https, path: /realms/master}
metrics: {port: management, path: /metrics}
accounts: {variable: keycloak_realms, rotation: dual}
types:
  keycloak_heap: {type: size, unit: MiB, min: 256MiB}
  keycloak_key_publication: {type: duration, unit: s}
  keycloak_key_retirement: {type: duration, unit: s, allow: [tokens]}
uses:
  etcd: {secret: etcd, prefixes: [/holdfast/keycloak/]}
  postgresql: {secret: database}
connects: {etcd: client, postgresql: leader}
stored_in: postgresql
binaries: [keycloak]
verbatim: [keycloak_realms]
units: [keycloak.service]
connect: {ports: [https], user: admin, secret: admin}
operations: [main, verify, restore, rotate, upgrade, drill]
