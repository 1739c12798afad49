---
# The file from which the application reads its client ID and secret.
credentials_files:
  - {secret: keycloak/shop, database: staff, path: /etc/shop/keycloak.json}
