---
# Vault across three zones, unsealed by runs. The site is inventories/vault.
scenario:
  name: vault
ansible:
  executor:
    args:
      ansible_playbook:
        - --inventory=${MOLECULE_PROJECT_DIRECTORY}/inventories/vault
  env:
    HOLDFAST_SITE: vault
