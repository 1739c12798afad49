---
# The S3 object store across three zones. The site is inventories/object_store.
scenario:
  name: object_store
ansible:
  executor:
    args:
      ansible_playbook:
        - --inventory=${MOLECULE_PROJECT_DIRECTORY}/inventories/object_store
  env:
    HOLDFAST_SITE: object_store
