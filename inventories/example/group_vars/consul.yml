---
consul_kv:
  shop/features/free-shipping: true
