---
# Keycloak across three zones, behind nginx. The site is inventories/keycloak.
scenario:
  name: keycloak
ansible:
  executor:
    args:
      ansible_playbook:
        - --inventory=${MOLECULE_PROJECT_DIRECTORY}/inventories/keycloak
  env:
    HOLDFAST_SITE: keycloak
