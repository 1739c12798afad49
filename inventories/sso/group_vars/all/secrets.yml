---
site_secrets:
  alertmanager: {pager: {}}               # the token that Alertmanager sends to the test receiver
  vault: {controller: {rotation: dual}}

# For secrets_backend: site.
vault_policies:
  controller:
    secret/data/holdfast/*: [create, read, update]
    secret/metadata/holdfast/*: [list]
vault_approles:
  controller: {secret: vault/controller, policies: [controller]}
