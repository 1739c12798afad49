---
# Service descriptor of the secrets server, which runs OpenBao or Vault.
title: Vault
tier: data
kind: quorum
after: [etcd, postgresql, keycloak, kong, nginx]      # Vault contacts the issuer when single sign-on is configured
ports:
  api: {number: 8200}
  cluster: {number: 8201, closed: true}
  metrics: {number: 8202}
flows:
  - {from: [vault, tier/app, admin], to: api}
  - {from: vault, to: cluster}
secrets:
  admin: {length: 40, rotation: dual}
  snapshot: {length: 40, rotation: dual}
  rekey: {length: 40, rotation: dual}                         # the recovery login; a new value also replaces the key shares
  key_shares: {kind: issued, rotation: none}
  static_key: {length: 32, alphabet: base64, rotation: none}  # for `vault_unseal: static`
  database: {length: 32, rotation: alternate}                 # for a PostgreSQL role `vault`, if the site declares one
  etcd: {length: 32, rotation: alternate}
certificates:
  vault: {owner: vault, group: vault, usage: [server, client], names: [vault], ports: [api]}
reads: [keycloak/sso_vault]
login: {port: api}
probe: {port: api, path: /v1/sys/leader}
metrics: {port: metrics, path: /v1/sys/metrics}
accounts: {variable: vault_approles, rotation: dual, passwords_key: secret_ids, defaults: {policies: []}}
inputs:
  vault_approles: {secret: str, policies: words, settings: dict}
types:
  vault_raft_multiplier: {type: count, min: 1, max: 10}
  vault_backup_keep: {type: map, keys: [last, yearly], values: {type: count, allow: [unlimited, -1]}}
uses:
  etcd: {secret: etcd, prefixes: [/holdfast/vault/]}
  postgresql: {secret: database, optional: true}
connects: {etcd: client, postgresql: pooled}
backup: {method: restic, every: 1h}
packages: [openbao, vault]
data: [/var/lib/vault/data/vault.db, /opt/vault/data/vault.db, /opt/openbao/data/vault.db]
verbatim: [vault_policies]
logs: {audit: [/var/log/vault/audit.log]}
units: [vault.service]
connect:
  ports: [api]
  users: vault_approles
operations: [main, verify, backup, prepare, restore, rotate, upgrade, remove, drill]
