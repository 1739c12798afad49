---
kubernetes_apps_addons:
  local-path-provisioner:
    values: {helperImage: {repository: "{{ lab_registry }}/python", tag: "1"}}
  cert-manager: {options: {role: apps}}
  external-secrets: {options: {namespaces: [notes]}}

site_secrets:
  vault: {cert_manager: {rotation: dual}, external_secrets: {rotation: dual}}
vault_mounts:
  secret: {type: kv}
  pki:
    type: pki
    domains: [apps.addons.internal]
    roles:
      apps: {allowed_domains: [apps.addons.internal], allow_subdomains: true, require_cn: false, key_type: any, client_flag: false, max_ttl: 2160h}
vault_policies:
  cert-manager: {pki/sign/apps: [create, update]}
  external-secrets: {secret/data/notes/*: [read]}
vault_approles:
  cert-manager: {secret: vault/cert_manager, policies: [cert-manager]}
  external-secrets: {secret: vault/external_secrets, policies: [external-secrets]}

# For Velero.
velero_offsite: "{{ site_offsite | default({}) | length > 0 }}"
velero_offsite_checksum: ""          # the lab's bucket rejects it
postgresql_databases: {object_store: {}}
postgresql_roles:
  object_store_app: {secret: object_store/database, member_of: [object_store], settings: {role: object_store}}
object_store_volume_size: 64MiB      # lab hosts share one disk

# Two applications with volumes: a StatefulSet in a restricted namespace, and a Deployment in one that allows root.
kubernetes_apps_releases:
  notes: {manifests: [files/notes.yaml], pod_security: restricted}
  uploads: {manifests: [files/uploads.yaml], pod_security: baseline}
