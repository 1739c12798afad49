---
# Keycloak 26.5 to 26.7 with a migration, a rolling patch upgrade under load, and a rollback. The site is inventories/keycloak.
scenario:
  name: keycloak_upgrade
  test_sequence: [create, prepare, converge, side_effect, destroy]
ansible:
  executor:
    args:
      ansible_playbook:
        - --inventory=${MOLECULE_PROJECT_DIRECTORY}/inventories/keycloak
        - --extra-vars=keycloak_version=26.5.6
  env:
    HOLDFAST_SITE: keycloak
