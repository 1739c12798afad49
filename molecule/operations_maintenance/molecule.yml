---
# The site `full`, maintained with the `holdfast` command: switchover, restart, and the choice of hosts to reboot.
scenario:
  name: operations_maintenance
  test_sequence: [create, prepare, converge, side_effect, verify, destroy]
ansible:
  executor:
    args:
      ansible_playbook:
        - --inventory=${MOLECULE_PROJECT_DIRECTORY}/inventories/full
  env:
    HOLDFAST_SITE: full
