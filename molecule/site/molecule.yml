---
# The site `full`: the read-only tests of each service.
scenario:
  name: site
  test_sequence: [create, prepare, converge, verify, destroy]
ansible:
  executor:
    args:
      ansible_playbook:
        - --inventory=${MOLECULE_PROJECT_DIRECTORY}/inventories/full
  env:
    HOLDFAST_SITE: full
