---
# Centralized logging in Loki. The site is inventories/loki.
scenario:
  name: loki
ansible:
  executor:
    args:
      ansible_playbook:
        - --inventory=${MOLECULE_PROJECT_DIRECTORY}/inventories/loki
  env:
    HOLDFAST_SITE: loki
