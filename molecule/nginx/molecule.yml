---
# nginx in three zones, with backend services. The inventory is inventories/edge.
scenario:
  name: nginx
ansible:
  executor:
    args:
      ansible_playbook:
        - --inventory=${MOLECULE_PROJECT_DIRECTORY}/inventories/edge
  env:
    HOLDFAST_SITE: edge
