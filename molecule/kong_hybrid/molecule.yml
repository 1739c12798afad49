---
# Kong's hybrid mode, and the lifecycle of each entity type. The `kong_database` scenario covers the rest of this site.
scenario:
  name: kong_hybrid
  test_sequence: [create, prepare, converge, side_effect, destroy]
ansible:
  executor:
    args:
      ansible_playbook:
        - --inventory=${MOLECULE_PROJECT_DIRECTORY}/inventories/kong_database
  env:
    HOLDFAST_SITE: kong_database
    HOLDFAST_DISTRO: ${HOLDFAST_DISTRO:-edge=debian-12,front=debian-12}
