---
# Release ff3bdb2 deploys the site `full`. The current code upgrades it, loses no data and restarts no database.
scenario:
  name: takeover_full
  test_sequence: [create, prepare, converge, verify, destroy]
ansible:
  executor:
    args:
      ansible_playbook:
        - --inventory=${MOLECULE_PROJECT_DIRECTORY}/inventories/full
  env:
    HOLDFAST_SITE: full
  playbooks:
    prepare: ../takeover/prepare.yml
