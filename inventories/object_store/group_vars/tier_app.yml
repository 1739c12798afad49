---
# The credential file of an application that Holdfast does not manage.
credentials_files:
  - {secret: object_store/shop, path: /etc/shop/s3.json}
