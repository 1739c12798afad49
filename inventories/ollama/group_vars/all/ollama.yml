---
site_secrets:
  ollama:
    shop: {rotation: dual}

ollama_users:
  shop: {secret: ollama/shop}

# tests/lab/ollama.py puts this model into the mirror.
ollama_models:
  smollm2:lab: {source: mirror}

# The tests pull a model from the site `registry` below.
ollama_environment: {SSL_CERT_FILE: /etc/holdfast/ca.crt}
ollama_rotation_drain: 5
