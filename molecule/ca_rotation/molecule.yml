---
# On the `full` site, all services, logs and metrics still work after a CA rotation.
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
