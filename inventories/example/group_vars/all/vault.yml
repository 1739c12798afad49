---
# OpenBao. After a crash, a member stays sealed until the next run: choose `vault_unseal` before the first deployment.
# These mounts and logins serve the add-ons in kubernetes.yml.
vault_mounts:
  secret: {type: kv}
  pki:
    type: pki
    domains: [apps.example.org]  # never the site's own domain
    roles:
      apps: {allowed_domains: [apps.example.org], allow_subdomains: true, require_cn: false, key_type: any, client_flag: false, max_ttl: 2160h}

vault_policies:
  cert-manager: {pki/sign/apps: [create, update]}
  external-secrets: {secret/data/catalog/*: [read]}

vault_approles:
  cert-manager: {secret: vault/cert_manager, policies: [cert-manager]}
  external-secrets: {secret: vault/external_secrets, policies: [external-secrets]}
