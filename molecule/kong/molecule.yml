---
# Kong in three zones, with backend services. The inventory is inventories/kong.
scenario:
  name: kong
ansible:
  executor:
    args:
      ansible_playbook:
        - --inventory=${MOLECULE_PROJECT_DIRECTORY}/inventories/kong
  env:
    HOLDFAST_SITE: kong
    HOLDFAST_DISTRO: ${HOLDFAST_DISTRO:-edge=debian-12}
