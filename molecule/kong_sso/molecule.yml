---
# Logins and tokens on Kong's routes. The site is inventories/kong_sso.
scenario:
  name: kong_sso
ansible:
  executor:
    args:
      ansible_playbook:
        - --inventory=${MOLECULE_PROJECT_DIRECTORY}/inventories/kong_sso
  env:
    HOLDFAST_SITE: kong_sso
    HOLDFAST_DISTRO: ${HOLDFAST_DISTRO:-edge=debian-12}
