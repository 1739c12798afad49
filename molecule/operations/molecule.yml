---
# The site `full`, inspected with the `holdfast` command: status, backup list and connect, also during an outage.
scenario:
  name: operations
  test_sequence: [create, prepare, converge, side_effect, verify, destroy]
ansible:
  executor:
    args:
      ansible_playbook:
        - --inventory=${MOLECULE_PROJECT_DIRECTORY}/inventories/full
  env:
    HOLDFAST_SITE: full
