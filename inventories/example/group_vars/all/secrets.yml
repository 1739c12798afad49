---
# A script that reads the vault password from the team's password manager. It must be executable.
secrets_vault_password_file: ~/bin/north-vault-password

# Secrets of the site's own applications, in addition to those that the catalog declares.
site_secrets:
  postgresql:
    orders_rw: {length: 40, rotation: alternate}
    reporting: {rotation: alternate}
  redis:
    orders_cache: {rotation: dual}
