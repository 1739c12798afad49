---
# An application's settings, and its token for reading them.
consul_kv:
  shop/limits/orders: 100
consul_policies:
  shop: {rules: 'key_prefix "shop/" { policy = "read" }'}
consul_tokens:
  shop: {secret: consul/shop, policies: [shop]}
