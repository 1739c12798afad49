---
# The file from which the application reads its role ID and secret ID.
credentials_files:
  - {secret: vault/shop, path: /etc/shop/vault.json}
