---
# The credential file of an application that Holdfast does not manage.
credentials_files:
  - {secret: kafka/shop, path: /etc/shop/kafka.json}
