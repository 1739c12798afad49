---
# An example application that stores its settings in Consul.
consul_kv:
  shop/limits/orders: 100
  shop/features/new-checkout: true
consul_policies:
  shop:
    description: The shop reads its settings, and registers itself
    rules: |
      key_prefix "shop/" { policy = "read" }
      service "shop" { policy = "write" }
consul_tokens:
  shop: {secret: consul/shop, policies: [shop]}
consul_config_entries:
  - {Kind: service-defaults, Name: shop, Protocol: http}
consul_intentions:
  orders: {shop: allow, "*": deny}
site_secrets:
  consul:
    shop: {alphabet: uuid, rotation: dual}
    spare: {alphabet: uuid, rotation: dual}      # for the lifecycle test
