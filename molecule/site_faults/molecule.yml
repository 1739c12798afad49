---
# The site `full`: the fault tests marked `contract` of each of its services and, in `make test-full`, the runbooks.
scenario:
  name: site_faults
  test_sequence: [create, prepare, converge, side_effect, destroy]
ansible:
  executor:
    args:
      ansible_playbook:
        - --inventory=${MOLECULE_PROJECT_DIRECTORY}/inventories/full
  env:
    HOLDFAST_SITE: full
