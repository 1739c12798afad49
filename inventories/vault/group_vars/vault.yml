---
# The lab machine builds and serves the package (tests/lab/vault.py).
vault_product: vault
vault_repository: {}
base_repositories:
  vault:
    uris: "{{ lab_packages_proxy }}/mirror/vault"
    suites: stable
    components: main
    key: "{{ lookup('ansible.builtin.url', lab_packages_proxy ~ '/mirror/vault/key.asc', split_lines=false) }}"
