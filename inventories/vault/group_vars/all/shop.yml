---
# An example application that gets its secrets, certificates and database users from Vault.
site_secrets:
  vault: {shop: {rotation: dual}, controller: {rotation: dual}}
  shop: {session_key: {rotation: dual}}

vault_mounts:
  secret: {type: kv, config: {max_versions: 5}}
  transit: {type: transit, keys: {orders: {type: aes256-gcm96, auto_rotate_period: 720h}}}
  pki:
    type: pki
    domains: [apps.internal]
    roles: {shop: {allowed_domains: [shop.apps.internal], allow_bare_domains: true, max_ttl: 72h}}

vault_policies:
  shop:
    secret/data/shop/*: [create, read, update]
    transit/encrypt/orders: [update]
    transit/decrypt/orders: [update]
    pki/issue/shop: [update]
    database/creds/shop: [read]
  controller:                             # for secrets_backend: site
    secret/data/holdfast/*: [create, read, update]
    secret/metadata/holdfast/*: [list]

vault_approles:
  shop: {secret: vault/shop, policies: [shop], settings: {token_ttl: 1h}}
  controller: {secret: vault/controller, policies: [controller]}

vault_databases:
  shop: {role: shop}

postgresql_databases: {shop: {}}
postgresql_roles:
  vault: {secret: vault/database, createrole: true, admin_of: [shop], member_of: [pg_signal_backend]}
