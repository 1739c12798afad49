---
# The credential file of an application that Holdfast does not manage.
credentials_files:
  - {secret: neo4j/shop, path: /etc/shop/neo4j.json}
