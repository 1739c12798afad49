---
# The API keys of Kong's consumers.
site_secrets:
  kong:
    office: {rotation: dual}
    phone: {rotation: alternate}
