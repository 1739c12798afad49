---
# Secrets of the site's own applications, in addition to those that the catalog declares.
site_secrets:
  postgresql:
    app_rw: {rotation: alternate}
    reporting: {rotation: alternate}
  redis:
    app_cache: {rotation: dual}
  rabbitmq:
    app: {rotation: alternate}
  consul:
    shop: {alphabet: uuid, rotation: dual}
