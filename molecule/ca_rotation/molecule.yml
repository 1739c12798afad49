---
# The site `full`: after a CA rotation, every service, log and metric still works.
scenario:
  name: ca_rotation
  test_sequence: [create, prepare, converge, side_effect, verify, destroy]
ansible:
  executor:
    args:
      ansible_playbook:
        - --inventory=${MOLECULE_PROJECT_DIRECTORY}/inventories/full
  env:
    HOLDFAST_SITE: full
