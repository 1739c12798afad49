---
# The credential file of an application that Holdfast does not manage.
credentials_files:
  - {secret: ollama/shop, path: /etc/shop/ollama.json}
