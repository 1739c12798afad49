---
# The example shop: releases with each strategy under load, bad versions, killed runs, a rotation and lost hosts.
scenario:
  name: applications
ansible:
  executor:
    args:
      ansible_playbook:
        - --inventory=${MOLECULE_PROJECT_DIRECTORY}/inventories/applications
  env:
    HOLDFAST_SITE: applications
  playbooks:
    prepare: prepare.yml
