---
# Kong backed by the site's PostgreSQL. The inventory is inventories/kong_database.
scenario:
  name: kong_database
ansible:
  executor:
    args:
      ansible_playbook:
        - --inventory=${MOLECULE_PROJECT_DIRECTORY}/inventories/kong_database
  env:
    HOLDFAST_SITE: kong_database
    HOLDFAST_DISTRO: ${HOLDFAST_DISTRO:-edge=debian-12,front=debian-12}
