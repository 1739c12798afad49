---
# The file from which the application reads its Consul token.
credentials_files:
  - {secret: consul/shop, path: /etc/shop/consul.json}
